import { beforeEach, expect, test } from 'vitest';
import { ENGINE_VERSION } from '../../../../src/model/protocol/RunSetup.ts';
import { DEFAULT_SETUP } from '../../../../src/model/formats/setup/defaultSetup.ts';
import { giveInput, openRun } from '../../../../src/page/store/actions.ts';
import { consoleStore } from '../../../../src/page/store/console/consoleLog.ts';
import { noticeStore } from '../../../../src/page/store/notices.ts';
import { submitConsoleLine } from '../../../../src/page/store/console/submitConsoleLine.ts';
import { planFault, runFault } from '../../../../src/page/store/runFault.ts';
import {
  suggestFaultOn,
  selectGroup,
  selectionStore,
  selectLink,
  selectNode,
} from '../../../../src/page/store/selection.ts';
import { openLink } from '../../../../src/page/files/sharedRuns.ts';
import { traceStore } from '../../../../src/page/store/trace.ts';
import { runUntilNext } from '../../../../src/page/store/time/runUntilNext.ts';
import { FakeHost } from '../../../support/fakeHost.ts';
import { replaceWorkspace, workspace } from '../../../support/workspace.ts';
import { connectHost } from '../../../../src/page/store/session/connectHost.ts';

let host: FakeHost;

/** Uses the fake host without its timer, so that the test controls time. */
beforeEach(async () => {
  replaceWorkspace();
  host = new FakeHost();
  const ready = connectHost(workspace, host);
  host.start();
  host.terminate();
  await ready;
  await openRun(workspace, DEFAULT_SETUP);
});

test('an opened run is in motion, with no node selected', () => {
  expect(workspace.session.state).toMatchObject({
    phase: 'running',
    engineVersion: ENGINE_VERSION,
  });
  expect(workspace.session.state.summary?.nodes).toHaveLength(6);
  expect(selectionStore.get(workspace.session)).toMatchObject({ node: null, group: [] });
  expect(host.asked.map((one) => one.name)).toContain('transport.play');
});

test("a user's request while a run is opening is not overridden", async () => {
  host.asked.length = 0;
  const opened = openRun(workspace, DEFAULT_SETUP);
  void runUntilNext(workspace.session, 'write.lost');
  await opened;
  expect(host.asked.map((one) => one.name)).toEqual(['run.open', 'transport.runUntil']);
});

test('frames replace each other and summaries keep what they do not change', () => {
  host.tick(1_000);
  const { serial } = workspace.session.frames;
  const nodes = workspace.session.state.summary?.nodes;
  for (let i = 0; i < 20; i++) host.tick(1_000);
  expect(workspace.session.frames.serial).toBe(serial + 20);
  expect(workspace.session.state.summary?.nodes).toBe(nodes);
});

test('a kill goes to the host and its events come back', async () => {
  host.tick(1_000);
  selectNode(workspace.session, 0);
  await runFault(workspace.session, 'kill');
  expect(host.asked.at(-1)).toEqual({
    name: 'input.give',
    payload: { type: 'node.kill', node: 0 },
  });
  for (let i = 0; i < 80; i++) host.tick(100_000);
  const kinds = traceStore.get(workspace.session).list.events.map((event) => event.kind);
  expect(kinds).toEqual(expect.arrayContaining(['fault.kill', 'node.pfail', 'failover.won']));
});

test('an action that cannot act says why and sends nothing', async () => {
  host.tick(1_000);
  selectNode(workspace.session, 0);
  const before = host.asked.length;
  await runFault(workspace.session, 'resume');
  expect(host.asked).toHaveLength(before);
  expect(noticeStore.getState().latest).toMatchObject({ code: 'whyNot_notPaused' });
});

test('a console line is split, sent as bytes and answered; a bad one is not sent', async () => {
  await submitConsoleLine(workspace.session, 'PING', '10.0.0.1:7000> ');
  await submitConsoleLine(workspace.session, 'SET a "open', '10.0.0.1:7000> ');
  const texts = consoleStore.get(workspace.session).entries.map((entry) => entry.text);
  expect(texts).toEqual(['PING', 'PONG', 'SET a "open', 'Invalid argument(s)']);
  expect(await submitConsoleLine(workspace.session, 'x'.repeat(70_000), '> ')).toBe('tooLong');
});

test('a damaged link is remembered as such and leaves the run alone', async () => {
  const { session } = workspace;
  expect(await openLink(workspace, 'zzz')).toBe(false);
  expect(session.state).toMatchObject({ isClosed: false, linkError: { code: 'linkDamaged' } });
});

test('that a link is damaged is said until another run is open', async () => {
  await openLink(workspace, 'zzz');
  await openRun(workspace, DEFAULT_SETUP);
  expect(workspace.session.state.linkError).toBeNull();
});

test('all selected nodes are killed by one request', async () => {
  selectGroup(workspace.session, [1, 4]);
  await runFault(workspace.session, 'kill');
  expect(host.asked.at(-1)).toEqual({
    name: 'input.giveAll',
    payload: [1, 4].map((node) => ({ type: 'node.kill', node })),
  });
});

test('before the first frame has come the selected node can be killed', async () => {
  expect(workspace.session.frames.latest).toBeNull();
  selectNode(workspace.session, 0);
  await runFault(workspace.session, 'kill');
  expect(host.asked.at(-1)).toMatchObject({ payload: { type: 'node.kill', node: 0 } });
});

test('without a selection, a shortcut acts like the button that displays it', async () => {
  selectNode(workspace.session, null);
  suggestFaultOn(workspace.session, 3, 'K');
  expect(planFault(workspace.session, 'pause')).toEqual({
    canAct: false,
    whyNot: 'nothingSelected',
  });
  await runFault(workspace.session, 'kill');
  expect(host.asked.at(-1)).toMatchObject({ payload: { type: 'node.kill', node: 3 } });

  selectNode(workspace.session, 2);
  expect(planFault(workspace.session, 'kill')).toMatchObject({ inputs: [{ node: 2 }] });
  selectLink(workspace.session, [0, 1]);
  expect(planFault(workspace.session, 'kill')).toMatchObject({ whyNot: 'nothingSelected' });
});

test('a crash is kept with its reproduction, and a new host starts fresh', async () => {
  host.crash();
  expect(workspace.session.state).toMatchObject({
    phase: 'crashed',
    crash: { claim: 'a fake assertion failure' },
  });
  const next = new FakeHost();
  const ready = connectHost(workspace, next);
  next.start();
  next.terminate();
  await ready;
  await openRun(workspace, DEFAULT_SETUP);
  expect(workspace.session.state).toMatchObject({ phase: 'running', crash: null });
});

test('a refusal of the host becomes a notice', async () => {
  host.terminate();
  const lost = new FakeHost();
  void connectHost(workspace, lost);
  lost.onerror?.({ message: 'gone' } as ErrorEvent);
  await giveInput(workspace.session, { type: 'node.kill', node: 0 });
  expect(workspace.session.state.phase).toBe('lost');
  expect(noticeStore.getState().latest).toMatchObject({ code: 'error.hostGone', tone: 'bad' });
});
