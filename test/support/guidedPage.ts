/** The page's stores on a real host, for tests of the command box and of the guides in the headline. */
import { withServer } from '../../src/model/formats/setup/withServer.ts';
import type {
  FirstMinuteMove,
  FirstMinuteStep,
} from '../../src/content/lessons/firstMinute/FirstMinuteStep.ts';
import type { CountedSetup } from '../../src/model/protocol/CountedSetup.ts';
import type { ServerName } from '../../src/model/protocol/servers/serverNames.ts';
import type { RunSummary } from '../../src/model/protocol/Summary.ts';
import { openRun } from '../../src/page/store/actions.ts';
import { refreshSummary } from '../../src/page/store/refreshSummary.ts';
import { makeMove } from '../../src/page/store/you/firstMinute.ts';
import { guidedStore } from '../../src/page/store/you/guided.ts';
import { sendLine } from '../../src/page/store/you/sendLine.ts';
import { workspace } from './workspace.ts';

/** Opens a paused run with a light workload. */
export async function openPaused(
  setup: CountedSetup,
  server: ServerName = 'redis-7.0',
): Promise<void> {
  await openRun(
    workspace,
    withServer({ ...setup, workload: { ...setup.workload, ratePerSecond: 20 } }, server),
  );
  await workspace.ask('transport.pause', null);
  await refreshSummary(workspace.session);
}

export function summaryNow(): RunSummary {
  return workspace.session.state.summary as RunSummary;
}

export async function seekTo(atUs: number): Promise<void> {
  await workspace.ask('transport.seek', { atUs });
  await refreshSummary(workspace.session);
}

export function advance(seconds: number): Promise<void> {
  return seekTo(summaryNow().nowUs + seconds * 1_000_000);
}

export async function until(isReached: () => boolean): Promise<void> {
  do await new Promise(setImmediate);
  while (!isReached());
}

/** Waits until the slow motion of a command or of a replay has ended. */
export async function finishSlowMotion(): Promise<void> {
  await refreshSummary(workspace.session);
  await until(() => workspace.session.state.transport.legsLeft === 0);
  await refreshSummary(workspace.session);
}

export async function typeLine(line: string): Promise<void> {
  await sendLine(workspace.session, line);
  await finishSlowMotion();
}

export function stepNow(): FirstMinuteStep {
  return guidedStore.get(workspace.session).lesson?.step as FirstMinuteStep;
}

/** Waits for a step that has a button. */
export async function nextStep(): Promise<FirstMinuteStep> {
  await finishSlowMotion();
  await until(() => stepNow().moves.length > 0);
  return stepNow();
}

/** Presses the main button, or with 1 the other one. */
export async function press(button = 0): Promise<FirstMinuteStep> {
  const { id, moves } = stepNow();
  const move = moves[button] as FirstMinuteMove;
  await makeMove(workspace, move);
  if (move.kind === 'continue' || move.kind === 'arrive') await until(() => stepNow().id !== id);
  return nextStep();
}
