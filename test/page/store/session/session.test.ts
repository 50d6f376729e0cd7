import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect, onTestFinished, test, vi } from 'vitest';
import { DEFAULT_SETUP } from '../../../../src/model/formats/setup/defaultSetup.ts';
import { LocalHost } from '../../../../tools/build/site/LocalHost.ts';
import {
  ACTUAL_STATE,
  selectionStore,
  selectNode,
  showViewOf,
} from '../../../../src/page/store/selection.ts';
import { CardsSampler } from '../../../../src/page/views/picture/cards/CardsSampler.ts';
import { Workspace, type RunSession } from '../../../../src/page/store/session/session.ts';
import { consoleStore } from '../../../../src/page/store/console/consoleLog.ts';
import { failoversOf } from '../../../../src/model/protocol/failover/episodeSources.ts';
import { giveInput, openRun } from '../../../../src/page/store/actions.ts';
import { knownSeconds } from '../../../../src/page/store/clientSeconds.ts';
import { lagSamplesOf } from '../../../../src/page/views/shared/runData/lagSamples.ts';
import { noticeStore } from '../../../../src/page/store/notices.ts';
import { refreshSummary } from '../../../../src/page/store/refreshSummary.ts';
import { runFault } from '../../../../src/page/store/runFault.ts';
import { traceStore } from '../../../../src/page/store/trace.ts';
import { typeAt } from '../../../../src/page/store/console/submitConsoleLine.ts';
import { watchModes } from '../../../../src/page/store/modes.ts';
import { connectHost } from '../../../../src/page/store/session/connectHost.ts';

async function openPaused(workspace: Workspace, seed = 1): Promise<RunSession> {
  await openRun(workspace, { ...DEFAULT_SETUP, seed });
  await workspace.ask('transport.pause', null);
  await refreshSummary(workspace.session);
  return workspace.session;
}

function connected(host = new LocalHost()): Workspace {
  const workspace = new Workspace();
  void connectHost(workspace, host);
  onTestFinished(() => workspace.dispose());
  return workspace;
}

/** Kills a node, types a command at another one, and lets the failover finish. */
async function killAndType(session: RunSession, node: number, line: string): Promise<void> {
  selectNode(session, node);
  showViewOf(session, node + 1);
  await runFault(session, 'kill');
  await typeAt(session, node + 1, line);
  await session.ask('transport.seek', { atUs: session.state.transport.nowUs + 30_000_000 });
  await refreshSummary(session);
}

/** Everything that the page shows of a run. */
function shownOf(session: RunSession): unknown {
  const { visitId: _id, ...state } = session.state;
  return structuredClone({
    state,
    picture: new CardsSampler(session).model(),
    events: traceStore.get(session).list.events,
    selection: selectionStore.get(session),
    console: consoleStore.get(session),
    seconds: knownSeconds(session),
  });
}

test('two runs in one page do not affect each other, and neither does the disposal of one', async () => {
  vi.stubGlobal('matchMedia', () => ({ matches: false }));
  onTestFinished(() => void vi.unstubAllGlobals());
  const alone = await openPaused(connected(), 2);
  await killAndType(alone, 1, 'ECHO second');

  const first = await openPaused(connected(), 1);
  const second = await openPaused(connected(), 2);
  await Promise.all([killAndType(first, 0, 'ECHO first'), killAndType(second, 1, 'ECHO second')]);

  expect(failoversOf(first.state.summary).map(({ master }) => master)).toEqual([0]);
  expect(consoleStore.get(first).entries.at(-1)?.text).toBe('"first"');
  expect(shownOf(second)).toEqual(shownOf(alone));

  first.workspace.dispose();
  for (const session of [alone, second]) await killAndType(session, 3, 'PING');

  expect(shownOf(second)).toEqual(shownOf(alone));
  expect(await first.ask('transport.play', null)).toMatchObject({ error: { code: 'runClosed' } });
});

test('a late action of a closed run neither reaches the next run nor shows a notice', async () => {
  const workspace = connected();
  const closed = await openPaused(workspace);
  const next = await openPaused(workspace);

  expect(await giveInput(closed, { type: 'node.kill', node: 0 })).toBe(false);
  await refreshSummary(closed);
  await refreshSummary(next);

  expect(next.inputs).toEqual([]);
  expect(noticeStore.getState().active).toEqual({});
});

test('the next run keeps the history of the console, and nothing else of the previous run', async () => {
  const workspace = connected();
  const previous = await openPaused(workspace);
  await killAndType(previous, 0, 'PING');
  const { inputs } = previous;

  const next = await openPaused(workspace);

  expect(consoleStore.get(next)).toMatchObject({ history: ['PING'], entries: [], node: 0 });
  expect(selectionStore.get(next)).toMatchObject({ node: null, seenBy: ACTUAL_STATE });
  expect(traceStore.get(next).list.events.map(({ kind }) => kind)).not.toContain('fault.kill');
  expect(previous.inputs).toBe(inputs);
});

test('200 runs in a row leave no run, listener or worker behind', async () => {
  const host = new LocalHost();
  const terminate = vi.spyOn(host, 'terminate');
  const workspace = connected(host);
  watchModes(workspace);
  const heard = vi.fn<() => void>();
  const stop = workspace.subscribe(heard);
  const runs: WeakRef<RunSession>[] = [];
  for (let seed = 0; seed < 200; seed++) {
    await openRun(workspace, { ...DEFAULT_SETUP, seed }, [], 0);
    runs.push(new WeakRef(workspace.session));
    lagSamplesOf(workspace.session);
    await typeAt(workspace.session, 0, 'PING');
    await workspace.ask('transport.pause', null);
  }
  await refreshSummary(workspace.session);
  heard.mockClear();
  workspace.session.setState({ sharedTitle: 'one change' });
  expect(heard).toHaveBeenCalledOnce();
  stop();

  setFlagsFromString('--expose-gc');
  const collect = runInNewContext('gc') as () => void;
  // A run's last throttled update keeps it until that timer has fired.
  await expect.poll(() => (collect(), runs.filter((run) => run.deref()).length)).toBe(1);
  expect(terminate).not.toHaveBeenCalled();
  workspace.dispose();
  expect(terminate).toHaveBeenCalledOnce();
});
