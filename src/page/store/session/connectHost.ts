/** Connects a workspace to its worker, and routes the worker's events to the stores of the run that they describe. */
import { FrameHeader } from '../../../model/protocol/Frame.ts';
import type { HostEvents } from '../../../model/protocol/messages.ts';
import type { EventSink, WorkerPort } from '../link/WorkerLink.ts';
import type { RunSession, Workspace } from './session.ts';
import { applyClientSeconds } from '../clientSeconds.ts';
import { applyClockStep, applyTransport } from '../link/applyTransport.ts';
import { applyConsoleReply } from '../console/consoleLog.ts';
import { applyPassedLag } from '../passedLag.ts';
import { applyTerminals } from '../terminal/terminals.ts';
import { applyTrace } from '../trace.ts';
import { keepSelected } from '../selection.ts';
import { momentsStore } from '../time/moments.ts';
import { notify } from '../notices.ts';
import { readNodeFacts } from '../nodeFacts.ts';
import { routeFindings } from '../link/findings.ts';
import { shareUnchanged } from '../shareUnchanged.ts';
import { withCards } from '../link/withCards.ts';
import { withoutHiddenCauses } from '../challenge/rules.ts';
import { endSummaryWaits } from '../refreshSummary.ts';

/**
 * Connects to a worker or a bridge server in place of the previous one, and resolves when it is ready.
 *
 * @param onHang is called once the worker has been ended because a user's program hung
 */
export function connectHost(
  workspace: Workspace,
  port: WorkerPort,
  onHang?: () => void,
): Promise<void> {
  const { promise, resolve } = Promise.withResolvers<void>();
  workspace.connect(port, routeEvents(workspace, resolve), onHang);
  return promise;
}

function routeEvents(workspace: Workspace, onReady: () => void): EventSink {
  const target = (): RunSession => workspace.workersRun;
  return {
    'host.ready': ({ engineVersion }) => {
      workspace.session.setState({ engineVersion });
      onReady();
    },
    'transport.state': (transport) => {
      applyTransport(target(), transport);
      // The run on the screen shows the progress of the one that replaces it, but keeps its own clock.
      // The loading screen has no clock to keep.
      const { session } = workspace;
      const { phase, transport: shown } = session.state;
      const { nowUs, headUs, branch } = phase === 'loading' ? transport : shown;
      if (session !== target())
        session.setState({ transport: { ...transport, nowUs, headUs, branch } });
    },
    frame: ({ buffer }) => applyFrame(target(), buffer),
    summary: (update) => applySummary(target(), update),
    trace: ({ events, reset, droppedBefore, causes }) =>
      applyTrace(target(), events, reset, droppedBefore, causes),
    'clients.seconds': (update) => applyClientSeconds(target(), update),
    'lag.passed': (passed) => applyPassedLag(target(), passed),
    moments: (moments) => momentsStore.set(target(), { moments }),
    branches: (branches) => {
      // With an outdated clock, the user's new input would be shown as one that is still scheduled.
      applyClockStep(target());
      target().setState({ branches });
    },
    ...routeFindings(workspace),
    // The console begins empty, without the replies to the commands that opening a run replays.
    'console.reply': (reply) =>
      target().state.phase === 'loading' || applyConsoleReply(target(), reply),
    terminals: (updates) => applyTerminals(target(), updates),
    problem: ({ text }) => notify('problem', 'bad', { text }, text),
    crashed: (crash) => workspace.session.setState({ phase: 'crashed', crash }),
  };
}

function applyFrame(session: RunSession, buffer: ArrayBuffer): void {
  const { frames, state } = session;
  frames.receive(buffer);
  // A frame arrives after its summary if the worker had no free buffer.
  if (state.summary?.nowUs === frames.latest?.header[FrameHeader.nowUs]) readNodeFacts(session);
}

function applySummary(session: RunSession, update: HostEvents['summary']): void {
  const summary = withoutHiddenCauses(session.workspace, withCards(session, update));
  readNodeFacts(session);
  session.setState({ summary: shareUnchanged(session.state.summary, summary) });
  keepSelected(session, summary.nodes);
  endSummaryWaits(session);
}
