/** Every action that the page offers has a moment, with a label and a caption that say what it did. */
import { expect, test } from 'vitest';
import {
  addReplicaInputs,
  addSentinelInputs,
  addShardInputs,
  startInput,
} from '../../../../src/model/formats/setup/operationInputs.ts';
import { FAULT_TYPES, type FaultType } from '../../../../src/model/protocol/faults/faults.table.ts';
import { keyOfMoment, type Moment } from '../../../../src/model/protocol/moments/Moment.ts';
import type { Operation } from '../../../../src/model/protocol/Operation.ts';
import type { WorldInput } from '../../../../src/model/protocol/WorldInput.ts';
import { FAULT_ACTION_SPECS, linkFault } from '../../../../src/page/store/faultActions.ts';
import { isolateWithClient } from '../../../../src/page/store/isolateWithClient.ts';
import { kindOfInput } from '../../../../src/playback/host/moments/inputMoments.ts';
import { NoteIndex } from '../../../../src/playback/host/moments/NoteIndex.ts';
import { engineApi } from '../../../../src/simulator/engine/engineApi.ts';
import { translatorFor } from '../../../../src/text/i18n/translate.ts';
import { momentCaption } from '../../../../src/text/sentences/moments/momentCaption.ts';
import { momentLabel } from '../../../../src/text/sentences/moments/momentLabel.ts';
import { startWords } from '../../../../tools/screen/startWords.ts';
import { HostBench } from '../../../support/hostBench.ts';
import { ObservedRun } from '../../../support/observedRun.ts';
import { runOf } from '../../../support/pairs/pairBench.ts';

await startWords();

/** The compiler requires every type of input here. `false` means that it leaves the deployment as it is. */
const HAS_MOMENT: Readonly<Record<Exclude<WorldInput['type'], FaultType>, boolean>> = {
  'clients.point': true,
  'console.command': true,
  'file.save': true,
  'files.give': true,
  'machine.add': true,
  'machine.address': true,
  'machine.power': true,
  'network.latency': true,
  'node.configure': true,
  'operation.start': true,
  'operation.stop': true,
  'process.add': true,
  'process.crash': true,
  'replication.delay': true,
  'servers.size': true,
  'setting.set': true,
  'terminal.addProject': true,
  'terminal.type': true,
  'timeout.set': true,
  'workload.set': true,
  'console.interrupt': false,
  'machine.ignore': false,
  'operation.prepare': false,
  'terminal.close': false,
  'terminal.key': false,
  'terminal.open': false,
  // Only the bridge gives these.
  'clock.set': false,
  'outside.close': false,
  'outside.data': false,
  'outside.endErrors': false,
  'outside.forceError': false,
  'outside.open': false,
  'outside.slow': false,
  'outside.taken': false,
};
const OPERATIONS: Readonly<Record<Operation['kind'], true>> = {
  addReplica: true,
  addSentinel: true,
  addShard: true,
  join: true,
  moveSlots: true,
  promote: true,
  rebalance: true,
  remove: true,
  replicate: true,
};

const FIELDS = { node: 0, process: 0, instance: 0, name: 'maxmemory', text: 'ls' };
const SINGLE_INPUTS = [
  ...[...FAULT_TYPES, ...Object.entries(HAS_MOMENT).flatMap(([type, has]) => (has ? type : []))]
    .filter((type) => type !== 'operation.start' && type !== 'machine.power')
    .map((type) => ({ type })),
  ...Object.keys(OPERATIONS).map((kind) => ({ type: 'operation.start', operation: { kind } })),
  ...['off', 'on', 'reboot'].map((action) => ({ type: 'machine.power', action })),
].map((input) => ({ ...FIELDS, ...input }) as unknown as WorldInput);

test('every fault of the menus is among the inputs', () => {
  const offered = Object.values(FAULT_ACTION_SPECS).map(({ type }) => type);

  expect(SINGLE_INPUTS.map(({ type }) => type)).toEqual(expect.arrayContaining(offered));
});

test.each(['en', 'zh-CN'])(
  'each kind of input has a moment with its own label in %s',
  (language) => {
    const labels = SINGLE_INPUTS.map((input) => {
      const kind = kindOfInput(input, new NoteIndex());
      if (kind === null) return input.type;
      const subject = input.type === 'terminal.type' ? '' : 'A';
      const moment = { kind, subject, nth: 1, atUs: 0, nodes: ['A'], inputs: [input] };
      return momentLabel(moment, translatorFor(language));
    });

    expect(labels.filter((label) => /^\w+\.\w+$|\{\{|undefined/.test(label))).toEqual([]);
    expect(labels.filter((label, at) => labels.indexOf(label) !== at)).toEqual([]);
  },
);

const AT_US = 3_000_000;
const CLUSTER = runOf([]).setup;
const SENTINEL = runOf([], 'mode sentinel').setup;
const ISOLATE_B = linkFault('isolate', [1], [0, 2, 3, 4, 5]);
const HEAL: WorldInput = { type: 'link.heal', fault: 'all' };
const BETWEEN_CLIENTS = isolateWithClient([ISOLATE_B], CLUSTER.workload) ?? [];
const { nodes: NODES } = new ObservedRun({ setup: CLUSTER }).summary;

function perform(action: readonly WorldInput[], setup = CLUSTER) {
  // A heal needs an earlier fault.
  const earlier = action.includes(HEAL) ? [linkFault('isolate', [0], [1, 2, 3, 4, 5])] : [];
  const inputs = [...earlier, ...action].map((input, at) => ({
    atUs: AT_US,
    input,
    ...(at > earlier.length && { continuesAction: true as const }),
  }));
  const moments = new HostBench(engineApi).get('run.moments', { setup, inputs, atUs: AT_US });
  const run = new ObservedRun({ setup }).to(AT_US / 1_000);
  for (const { input } of inputs) run.give(input);
  const moment = moments.findLast((one) => one.inputs !== undefined) as Moment;
  const captionIn = (language: string): string =>
    momentCaption(moment, { setup, summary: run.summary }, translatorFor(language));
  return { moment, label: momentLabel(moment, translatorFor('en')), captionIn };
}

test.each<[string, readonly WorldInput[], Moment['kind'], string, string]>([
  [
    'Isolate B, with clients on both sides',
    BETWEEN_CLIENTS,
    'fault',
    'A partition cuts off B',
    'The traffic is divided between 2 clients. A network partition separates B (with client 1) from A, C, A/1, B/1, C/1 (with client 2).',
  ],
  [
    'dragging a card to another side',
    [HEAL, ISOLATE_B],
    'fault',
    'A partition cuts off B',
    'A network fault heals. A network partition separates B from A, C, A/1, B/1, C/1.',
  ],
  [
    'different faults on two nodes',
    [
      { type: 'node.kill', node: 0 },
      { type: 'node.pause', node: 1 },
    ],
    'fault',
    'A is killed; B is paused',
    'A is killed. B is paused.',
  ],
  [
    'choosing a persistence method',
    [
      { type: 'setting.set', name: 'appendonly', value: 'yes' },
      { type: 'setting.set', name: 'save', value: '' },
    ],
    'change',
    'appendonly, save are changed',
    'appendonly, save are changed.',
  ],
  [
    'a command and then a fault',
    [
      { type: 'console.command', console: 0, node: 0, argv: ['PING'], follow: false },
      { type: 'node.kill', node: 1 },
    ],
    'command',
    'A command is sent to A',
    'A command is sent to A. B is killed.',
  ],
  ['New shard', addShardInputs(NODES, 1), 'change', 'D, D/1 are added', 'D, D/1 are added.'],
  ['New replica', addReplicaInputs(NODES, 0, true), 'change', 'A/2 is added', 'A/2 is added.'],
  [
    'Promote a replica',
    [startInput({ kind: 'promote', node: 3 })],
    'change',
    'A promotion of A/1 is requested',
    'A promotion of A/1 is requested.',
  ],
])('%s is one moment that names each of its parts', (_, inputs, kind, label, caption) => {
  const performed = perform(inputs);

  expect([performed.moment.kind, performed.label]).toEqual([kind, label]);
  expect(performed.captionIn('en').replaceAll(/[\u2066-\u2069]/g, '')).toBe(caption);
  expect(performed.captionIn('zh-CN')).toMatch(/^[^{]*\p{Script=Han}[^{]*。$/u);
});

test('New Sentinel names the Sentinel', () => {
  const { nodes } = new ObservedRun({ setup: SENTINEL }).summary;

  expect(perform(addSentinelInputs(nodes), SENTINEL).label).toBe('S4 is added');
});

test('a fault that begins with another input keeps the key that stored lessons have for it', () => {
  expect(keyOfMoment(perform(BETWEEN_CLIENTS).moment)).toEqual({
    kind: 'change',
    subject: 'B',
    nth: 1,
  });
});
