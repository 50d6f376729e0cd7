/** The faults of a random run. Most come from the fault table, whose rows have a weight. */
import { unreachable } from '../../../src/model/base/assert.ts';
import { SECOND_US } from '../../../src/model/base/timeUnits.ts';
import type { FaultField } from '../../../src/model/protocol/faults/FaultRow.ts';
import { nodesBySite } from '../../../src/model/formats/setup/sites.ts';
import {
  FAULT_ROWS,
  FAULT_TYPES,
  type FaultType,
} from '../../../src/model/protocol/faults/faults.table.ts';
import type { NodeMessageType } from '../../../src/model/protocol/faults/messageTypes.ts';
import { SERVER_SIZES } from '../../../src/model/protocol/ServerSize.ts';
import type { LinkFault, WorldInput } from '../../../src/model/protocol/WorldInput.ts';
import { type RandomSource, below, chance, pick } from '../RandomSource.ts';
import type { Aim, Disturbance, DrawDisturbance } from './Disturbance.ts';
import { drawWorkload } from './drawWorkload.ts';
import type { Recorder } from './Recorder.ts';
import { listPageActions } from './pageActions.ts';

const MESSAGES: readonly NodeMessageType[] = [
  'vote',
  'vote-request',
  'fail',
  'pong',
  'down-reply',
  'replicaof',
  'psync',
];

/** Lists each fault that the run can have, as often as its weight. */
export function listFaults(run: Recorder): readonly DrawDisturbance[] {
  const fromTable = FAULT_TYPES.flatMap((type) => {
    const { weight = 0, feature } = FAULT_ROWS[type].random ?? {};
    return Array.from(
      { length: feature === undefined || run.has(feature) ? weight : 0 },
      () => (aim: Aim) => drawFromTable(aim, type),
    );
  });
  return [
    ...fromTable,
    startRollout,
    ...listPageActions(run),
    ...(run.setup.network.sites ? [loseSite, loseSite] : []),
    ...(run.has('links') ? [disturbMessage, disturbMessage, slowNetwork] : []),
    ...(run.has('instances') ? [pauseInstance, pauseInstance] : []),
    ...(run.shape.workload === 'traffic' ? [burst, burst, burst, resize] : []),
  ];
}

function drawFromTable(aim: Aim, type: FaultType): Disturbance {
  const { fields, undoneBy } = FAULT_ROWS[type];
  const node = type === 'replica.slow' ? aim.replica : aim.node;
  const drawInput = (own: FaultType): WorldInput => {
    const values = Object.entries(FAULT_ROWS[own].fields).map(([name, field]) => [
      name,
      drawField(aim.random, field, node),
    ]);
    return { type: own, ...Object.fromEntries(values.filter(([, value]) => value !== undefined)) };
  };
  const groups = 'from' in fields ? drawGroups(aim, type) : null;
  if (groups?.to.length === 0) return { inputs: [] };
  return {
    inputs: [{ ...drawInput(type), ...groups }],
    undo: undoneBy === undefined ? [] : [drawInput(undoneBy)],
  };
}

function drawField(random: RandomSource, field: FaultField, node: number): unknown {
  if ('isOptional' in field) return undefined;
  switch (field.is) {
    case 'whole':
      return pick(random, field.drawn);
    case 'flag':
      return chance(random, field.drawn);
    case 'choice':
      return field.of[chance(random, field.drawn) ? 1 : 0];
    case 'node':
      return node;
    case 'linkFault':
      return 'all';
    case 'stepName':
      return 'SET';
    case 'group':
      return [];
    default:
      return unreachable(field);
  }
}

/** Isolates the node, separates a group that contains it, or affects only some of its links. */
function drawGroups({ run, random, node }: Aim, type: FaultType): Pick<LinkFault, 'from' | 'to'> {
  const all = run.nodes.map(({ index }) => index);
  const sidePercent = pick(random, [0, 0, 30]);
  const otherPercent = pick(random, [100, 100, 100, 40]);
  const from = all.filter((one) => one === node || chance(random, sidePercent));
  const to = all.filter((one) => !from.includes(one) && chance(random, otherPercent));
  const hasInstance = type === 'link.cut' && run.has('instances');
  return {
    from,
    to,
    ...(hasInstance && { [pick(random, ['fromInstances', 'toInstances'])]: [below(random, 2)] }),
  };
}

const startRollout: DrawDisturbance = ({ random }) => ({
  inputs: [{ type: 'rollout.start', failsOver: chance(random, 50) }],
});

const loseSite: DrawDisturbance = ({ run, random }) => {
  const sites = nodesBySite(run.setup).filter(({ length }) => length > 0);
  const from = pick(random, sites);
  const to = sites.filter((site) => site !== from).flat();
  return to.length > 0 && chance(random, 50)
    ? {
        inputs: [{ type: 'link.cut', from, to, ways: 'both', clients: false }],
        undo: [{ type: 'link.heal', fault: 'all' }],
      }
    : {
        inputs: from.map((node) => ({ type: 'host.powerCut', node })),
        undo: from.map((node) => ({ type: 'host.powerOn', node })),
      };
};

const disturbMessage: DrawDisturbance = ({ run, random }) => {
  const nodes = run.nodes.map(({ index }) => index);
  const fault = { from: nodes, to: nodes, message: pick(random, MESSAGES) };
  const delayUs = 1_000 + below(random, 3 * SECOND_US);
  return {
    inputs: [
      chance(random, 50)
        ? { type: 'message.lose', ...fault }
        : { type: 'message.delay', ...fault, delayUs },
    ],
  };
};

/** Makes replies take about as long as the timeout. */
const slowNetwork: DrawDisturbance = ({ run, random }) => ({
  inputs: [
    { type: 'network.latency', latencyUs: run.shape.timeoutMs * pick(random, [100, 300, 600]) },
  ],
  undo: [{ type: 'network.latency', latencyUs: run.setup.network.latencyUs }],
});

const pauseInstance: DrawDisturbance = ({ random }) => {
  const instance = below(random, 2);
  return {
    inputs: [{ type: 'client.pause', instance }],
    undo: [{ type: 'client.resume', instance }],
  };
};

/** A second of heavy traffic, after which the workload may be another one. */
const burst: DrawDisturbance = ({ run, random }) => {
  const { workload } = run.setup;
  run.give({ type: 'workload.set', workload: { ...workload, ratePerSecond: 8_000 } });
  run.wait(SECOND_US);
  return {
    inputs: [
      {
        type: 'workload.set',
        workload: chance(random, 50) ? workload : drawWorkload(random, run.shape),
      },
    ],
  };
};

const resize: DrawDisturbance = ({ random }) => ({
  inputs: [{ type: 'servers.size', size: pick(random, SERVER_SIZES) }],
});
