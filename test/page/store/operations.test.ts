import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { DEFAULT_SETUP } from '../../../src/model/formats/setup/defaultSetup.ts';
import { openRun, requestOrNotify } from '../../../src/page/store/actions.ts';
import { lessonStore } from '../../../src/page/store/lesson/lesson.ts';
import { workingStore } from '../../../src/page/store/lesson/working.ts';
import { factsOfNow } from '../../../src/page/store/nodeFacts.ts';
import { offersAdding, offersOperations } from '../../../src/page/store/offersOperations.ts';
import { addReplica, addShard, startOperation } from '../../../src/page/store/operations.ts';
import { QuickHost } from '../../support/quickHost.ts';
import { workspace } from '../../support/workspace.ts';

const WAIT = { timeout: 20_000 };
const isPlaying = (): boolean => workspace.session.state.transport.playing;

let host: QuickHost;
beforeEach(async () => {
  host = await QuickHost.connect();
  await openRun(workspace, DEFAULT_SETUP);
  await requestOrNotify(workspace.session, 'transport.pause', null);
  await vi.waitUntil(() => !isPlaying() && factsOfNow(workspace.session).length === 6, WAIT);
});
afterEach(() => {
  host.terminate();
  lessonStore.set(workspace, { state: null });
  workspace.session.setState({ isLive: false });
});

test('additions in quick succession each get their own nodes, and the run plays', async () => {
  expect(
    await Promise.all([
      addShard(workspace.session),
      addShard(workspace.session),
      addReplica(workspace.session, 0),
    ]),
  ).toEqual([true, true, true]);

  const names = workspace.session.state.summary?.nodes.map(({ name }) => name);
  expect(names?.slice(6)).toEqual(['D', 'D/1', 'E', 'E/1', 'A/2']);
  await expect.poll(isPlaying, WAIT).toBe(true);
});

test('a challenge rejects operations, and a live world gets no new nodes', async () => {
  const lesson = { steps: [], challenge: { level: 'break', allows: ['node.kill'], hints: [] } };
  lessonStore.set(workspace, { state: { lesson, at: 0 } as never });
  expect(offersOperations(workspace)).toBe(false);
  expect(await addShard(workspace.session)).toBe(false);
  expect(await startOperation(workspace.session, { kind: 'promote', node: 3 })).toBe(false);

  lessonStore.set(workspace, { state: null });
  workspace.session.setState({ isLive: true });
  expect(offersAdding(workspace.session)).toBe(false);
  expect(await addShard(workspace.session)).toBe(false);
});

test('a lesson has the controls from the step that names them', () => {
  const lesson = { steps: [{}, { shows: ['add'] }, {}, { shows: ['slots'] }] };
  const isOffered = (at: number): boolean =>
    offersAdding(workspace.session, {
      ...lessonStore.get(workspace),
      state: { lesson, at } as never,
    });

  expect([0, 1, 2, 3].map(isOffered)).toEqual([false, true, true, false]);
});

test('a second click does not repeat the action that a lesson is playing', async () => {
  const lesson = { steps: [{ shows: ['add'], actions: [] }] };
  lessonStore.set(workspace, { state: { lesson, at: 0 } as never });
  workingStore.set(workspace, { isWorking: true });
  const hasStarted = await addShard(workspace.session);
  workingStore.set(workspace, { isWorking: false });

  expect(hasStarted).toBe(false);
});
