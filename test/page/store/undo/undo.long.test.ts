import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { addShardInputs } from '../../../../src/model/formats/setup/operationInputs.ts';
import type { RequestName, Requests } from '../../../../src/model/protocol/messages.ts';
import type { TimedInput } from '../../../../src/model/protocol/WorldInput.ts';
import { applyOpenedRun, giveTogether } from '../../../../src/page/store/actions.ts';
import { consoleStore, setConsoleNode } from '../../../../src/page/store/console/consoleLog.ts';
import { selectionStore, selectNode } from '../../../../src/page/store/selection.ts';
import { lineOf, redo, startOver, undo } from '../../../../src/page/store/undo/undo.ts';
import { DEFAULT_RUN } from '../../../support/defaultRun.ts';
import { QuickHost } from '../../../support/quickHost.ts';
import { workspace } from '../../../support/workspace.ts';

const SETUP = { ...DEFAULT_RUN, workload: { ...DEFAULT_RUN.workload, ratePerSecond: 20 } };
const START_US = 1_000_000;
const SCRIPT: readonly TimedInput[] = [{ atUs: 1_200_000, input: { type: 'node.kill', node: 5 } }];

let host: QuickHost;
beforeEach(async () => {
  host = await QuickHost.connect();
});
afterEach(() => host.terminate());

async function get<K extends RequestName>(name: K, payload: Requests[K][0]) {
  const answer = await workspace.ask(name, payload);
  if (!answer.ok) throw new Error(answer.error.text);
  return answer.value;
}

async function open(): Promise<void> {
  applyOpenedRun(
    workspace,
    await get('run.open', { setup: SETUP, inputs: SCRIPT, atUs: START_US }),
  );
}

async function snapshot() {
  const { branches, branch, atUs } = await get('branch.tree', null);
  return { atUs, inputs: branches[branch]?.inputs, hash: await get('run.hash', null) };
}

type State = Awaited<ReturnType<typeof snapshot>>;

async function expectState(state: State): Promise<void> {
  expect(await snapshot()).toEqual(state);
}

function kill(...nodes: number[]): Promise<boolean> {
  return giveTogether(
    workspace.session,
    nodes.map((node) => ({ type: 'node.kill', node })),
  );
}

test('any sequence of actions, Undo and Redo restores the exact earlier states', async () => {
  const step = fc.oneof(
    { weight: 2, arbitrary: fc.constantFrom('undo', 'undo', 'redo', 'redo', 'wait', 'link') },
    fc.subarray([0, 1, 2, 3, 4], { minLength: 1, maxLength: 2 }),
  );
  const property = fc.property(fc.array(step, { minLength: 12, maxLength: 24 }), async (steps) => {
    await open();
    const past: State[] = [];
    const future: { before: State; left: State }[] = [];
    for (const one of steps) {
      const now = await snapshot();
      if (one === 'wait') await get('transport.seek', { atUs: now.atUs + 200_000 });
      else if (one === 'link') {
        applyOpenedRun(workspace, await get('run.openLink', { link: await get('run.link', null) }));
        future.length = 0;
      } else if (one === 'undo') {
        const before = past.pop();
        if (before) future.push({ before, left: now });
        await undo(workspace.session, SCRIPT);
        await expectState(before ?? now);
      } else if (one === 'redo') {
        const next = future.pop();
        if (next) past.push(next.before);
        await redo(workspace.session);
        await expectState(next?.left ?? now);
      } else if (await kill(...one)) {
        past.push(now);
        future.length = 0;
      }
    }
    // Playing on gives the same state as a run that never had the undone actions.
    await get('transport.seek', { atUs: (await snapshot()).atUs + 200_000 });
    const { inputs = [], atUs, hash } = await snapshot();
    await get('run.open', { setup: SETUP, inputs, atUs });
    expect(await get('run.hash', null)).toBe(hash);
  });
  await fc.assert(property, { numRuns: 15, seed: 81 });
});

test('quick presses each count, reuse their branches, and are saved as one run', async () => {
  await open();
  const [before, line] = [await snapshot(), lineOf(workspace.session)];
  await kill(0);
  await kill(1);
  await Promise.all([
    undo(workspace.session, SCRIPT),
    undo(workspace.session, SCRIPT),
    redo(workspace.session),
    redo(workspace.session),
    undo(workspace.session, SCRIPT),
    undo(workspace.session, SCRIPT),
  ]);

  expect(await snapshot()).toEqual(before);
  expect(await get('branch.list', null)).toHaveLength(3);
  expect(lineOf(workspace.session)).toBe(line);
});

test('undoing a new shard moves the selection and the console away from its nodes', async () => {
  await open();
  const before = await snapshot();
  expect(
    await giveTogether(
      workspace.session,
      addShardInputs(workspace.session.state.summary!.nodes, 1),
    ),
  ).toBe(true);
  await snapshot();
  selectNode(workspace.session, 6);
  setConsoleNode(workspace.session, 6);
  await undo(workspace.session, SCRIPT);

  expect(await snapshot()).toEqual(before);
  expect([
    selectionStore.get(workspace.session).node,
    consoleStore.get(workspace.session).node,
  ]).toEqual([null, 0]);
});

test('Start over keeps only the script', async () => {
  await open();
  await kill(0);
  await startOver(workspace, SCRIPT);

  expect((await snapshot()).inputs).toEqual(SCRIPT);
});

test('an opened run has its inputs at once, however late the event with its branches arrives', async () => {
  const opened = await get('run.open', { setup: SETUP, inputs: SCRIPT, atUs: START_US });
  workspace.session.setState(({ transport }) => ({
    branches: [],
    transport: { ...transport, branch: 3 },
  }));
  applyOpenedRun(workspace, opened);
  expect(workspace.session.inputs).toEqual(SCRIPT);
});
