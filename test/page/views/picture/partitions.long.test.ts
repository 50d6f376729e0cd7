/** Compares all the ways in which the page makes a partition, and their inputs with the engine's network. */
import * as fc from 'fast-check';
import { afterEach, beforeAll, beforeEach, expect, test } from 'vitest';
import { NodeDirectory } from '../../../../src/model/formats/faults/NodeDirectory.ts';
import { readScript } from '../../../../src/model/formats/faults/readFaults.ts';
import { writeFaults } from '../../../../src/model/formats/faults/writeFaults.ts';
import { DEFAULT_SETUP } from '../../../../src/model/formats/setup/defaultSetup.ts';
import {
  defaultClientSides,
  partitionInputs,
  sidesAround,
  type InstanceSide,
} from '../../../../src/model/protocol/network/Partition.ts';
import type { WorldInput } from '../../../../src/model/protocol/WorldInput.ts';
import { instanceEnd } from '../../../../src/page/charts/cards/clientEnds.ts';
import { openRun } from '../../../../src/page/store/actions.ts';
import { linkFault } from '../../../../src/page/store/faultActions.ts';
import { isolateWithClient } from '../../../../src/page/store/isolateWithClient.ts';
import {
  cancelProposal,
  confirmProposal,
  proposalStore,
  setClientSide,
} from '../../../../src/page/store/partitionProposal.ts';
import { runFault } from '../../../../src/page/store/runFault.ts';
import {
  describeClientSides,
  isolate,
} from '../../../../src/page/views/picture/faults/IsolateItem.tsx';
import { endStroke, moveNodes } from '../../../../src/page/views/picture/gestures.ts';
import { isReachedBy } from '../../../../src/simulator/engine/observers/availability/refusalOf.ts';
import { translatorFor } from '../../../../src/text/i18n/translate.ts';
import { startWords } from '../../../../tools/screen/startWords.ts';
import { scriptedRun } from '../../../support/cardsOf.ts';
import { FakeHost } from '../../../support/fakeHost.ts';
import type { ObservedRun } from '../../../support/observedRun.ts';
import { replaceWorkspace, workspace } from '../../../support/workspace.ts';
import { connectHost } from '../../../../src/page/store/session/connectHost.ts';

const NODES = [0, 1, 2, 3, 4, 5];
const SETTINGS = fc.constantFrom(
  'rate 20',
  'instances 2',
  'sites 3; instances 3',
  'sites 3; client-sites 1',
  'sites 2; client-sites 2 1',
  'sites 3; client-sites 1 2 3',
);
/** The constant groups are whole sites. */
const GROUP = fc.oneof(
  fc.shuffledSubarray(NODES, { minLength: 1, maxLength: 5 }),
  fc.constantFrom([5, 0], [1, 3], [0, 2, 4]),
);
const CHOICES = fc.array(fc.constantFrom<InstanceSide>(0, 1, 'both'), {
  minLength: 3,
  maxLength: 3,
});

let host: FakeHost;

beforeAll(startWords);
beforeEach(async () => {
  host = new FakeHost();
  const ready = connectHost(workspace, host);
  host.start();
  host.terminate();
  await ready;
  await openRun(workspace, DEFAULT_SETUP);
  host.tick(1_000);
});
afterEach(replaceWorkspace);

/** Returns the inputs that the page sends during an action. */
async function inputsOf(run: ObservedRun, act: () => unknown): Promise<readonly WorldInput[]> {
  workspace.session.setState({ summary: run.summary });
  host.asked.length = 0;
  await act();
  return host.asked.flatMap(({ name, payload }) =>
    name.startsWith('input.give') ? (payload as WorldInput | WorldInput[]) : [],
  );
}

/** Draws a vertical line with the group on its left. The clients' card is on its right. */
function drawAround(group: readonly number[], isUpwards: boolean): void {
  const places = NODES.map((index) => ({ index, x: group.includes(index) ? 0 : 10, y: index }));
  const points = [-1, 7].map((y) => ({ x: 5, y: isUpwards ? 6 - y : y }));
  endStroke(workspace.session, places, { kind: 'wall', points }, [{ x: 10, y: -1 }]);
}

/** @param choices the side of each instance, where 0 is the group's side */
function confirmWith(group: readonly number[], choices: readonly InstanceSide[]): Promise<void> {
  const isFirst = proposalStore.get(workspace.session).proposal?.sides[0]?.includes(group[0] ?? -1);
  choices.forEach((side, at) =>
    setClientSide(workspace.session, at, side === 'both' || isFirst ? side : 1 - side),
  );
  return confirmProposal(workspace.session);
}

test('the same sides give the same inputs in every control, and the engine puts the clients there @costly', async () => {
  await fc.assert(
    fc.asyncProperty(SETTINGS, GROUP, fc.option(CHOICES), async (settings, group, choices) => {
      const run = scriptedRun(settings, [], 0.01);
      const { summary } = run;
      const sides = sidesAround(summary, group);
      const defaults = defaultClientSides(summary, sides);
      const chosen = choices?.slice(0, defaults.length) ?? [];
      const clients = choices === null ? defaults : chosen;
      const others = sides[1] ?? [];
      const ofDialog = partitionInputs(summary, { sides, clients });

      for (const propose of [
        () => runFault(workspace.session, 'isolate', group),
        () => runFault(workspace.session, 'isolate', others),
        () => drawAround(group, false),
        () => drawAround(group, true),
        () => moveNodes(workspace.session, [NODES], group, -1),
        () => moveNodes(workspace.session, [NODES], others, -1),
      ]) {
        expect(await inputsOf(run, propose)).toEqual([]);
        expect(await inputsOf(run, () => confirmWith(group, chosen))).toEqual(ofDialog);
      }
      expect(await inputsOf(run, () => isolate(workspace.session, group))).toEqual(
        partitionInputs(summary, { sides, clients: defaults }),
      );

      for (const input of ofDialog) run.give(input);
      expect(
        clients.map((_, at) => NODES.filter((node) => isReachedBy(run.world, at, node))),
      ).toEqual(
        clients.map((side) =>
          NODES.filter((node) => side === 'both' || sides[side]?.includes(node)),
        ),
      );
    }),
    { numRuns: 60 },
  );
});

test('every partition can be written as a fault line, which gives the same input', async () => {
  await fc.assert(
    fc.property(SETTINGS, GROUP, CHOICES, (settings, group, choices) => {
      const { summary, world } = scriptedRun(settings, [], 0);
      const sides = sidesAround(summary, group);
      const clients = choices.slice(0, defaultClientSides(summary, sides).length);
      const inputs = partitionInputs(summary, { sides, clients }).map((input) => ({
        atUs: 0,
        input,
      }));

      const { setup } = world.shared;
      expect(readScript(writeFaults(inputs, setup), new NodeDirectory(setup))).toEqual(inputs);
    }),
    { numRuns: 40 },
  );
});

test.each(['instances 2', 'sites 2; client-sites 1 2', 'sites 2; client-sites 2 1'])(
  'with "%s", the menu item for clients on both sides gives the dialog’s input',
  (settings) => {
    const { summary, world } = scriptedRun(settings, [], 0);
    const [group = [], others = []] = sidesAround(summary, [0, 2, 4]);
    const isolation = [linkFault('isolate', group, others)];

    expect(isolateWithClient(isolation, world.shared.setup.workload, summary)).toEqual(
      partitionInputs(summary, { sides: [group, others], clients: [0, 1] }),
    );
  },
);

test('a new side replaces the present cut only when it is confirmed', async () => {
  const run = scriptedRun('instances 2', ['1 cut A, client 1 from all'], 1);
  const { sides } = run.summary.reachability;

  expect(await inputsOf(run, () => moveNodes(workspace.session, sides, [1], -1))).toEqual([]);
  for (const input of await inputsOf(run, () => confirmProposal(workspace.session)))
    run.give(input);

  const { reachability } = run.summary;
  expect(reachability.sides).toEqual([[0], [1], [2, 3, 4, 5]]);
  expect(reachability.cutFromInstances?.slice(0, 2)).toEqual([
    [1, 2, 3, 4, 5],
    [0, 1],
  ]);
});

test('a line between the clients and all nodes proposes to cut off only the clients', async () => {
  const run = scriptedRun('rate 20', [], 0);
  await inputsOf(run, () => drawAround(NODES, false));

  expect(await inputsOf(run, () => confirmProposal(workspace.session))).toEqual([
    { type: 'link.cut', from: NODES, to: [], ways: 'both', clients: true },
  ]);
});

test('moving an instance between existing sides needs no confirmation', async () => {
  const run = scriptedRun('rate 20', ['1 isolate A'], 1);
  const move = () =>
    moveNodes(workspace.session, run.summary.reachability.sides, [instanceEnd(0)], 1);

  expect(await inputsOf(run, move)).toMatchObject([
    { type: 'link.heal' },
    { from: [0], clients: true },
  ]);
});

test.each([
  ['is cancelled', () => cancelProposal(workspace.session)],
  ['belongs to an earlier run', () => openRun(workspace, DEFAULT_SETUP)],
])('a proposal that %s gives no input', async (_, end) => {
  const run = scriptedRun('rate 20', [], 0);
  await inputsOf(run, () => runFault(workspace.session, 'isolate', [0]));
  await inputsOf(run, end);

  expect(await inputsOf(run, () => confirmProposal(workspace.session))).toEqual([]);
});

test.each<[readonly InstanceSide[], string]>([
  [['both', 'both'], 'Clients reach both sides'],
  [[0, 1, 1], 'Isolated side: client 1 · Other side: clients 2, 3'],
  [['both', 1], 'Other side: client 2 · Both sides: client 1'],
])('a menu item describes the sides %j', (clients, text) => {
  expect(describeClientSides(translatorFor('en'), clients)).toBe(text);
});
