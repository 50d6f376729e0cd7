/** The fault sequences that may break an application's rule, the simplest first. */
import { readFaults } from '../../formats/faults/readFaults.ts';
import { reading } from '../../formats/InputError.ts';
import { holdsData } from '../../protocol/deployment.ts';
import type { RunSetup } from '../../protocol/RunSetup.ts';
import { firstShardOf } from './defaultCases.ts';
import {
  faultsOf,
  singleFaults,
  type FaultKind,
  type FaultSequence,
  type SearchFault,
} from './searchFaults.ts';

const SHARDS_MAX = 3;
/** A pause or a lost reply matters only if it hits the right step, so it is tried at these seconds. */
const MOMENTS_S = [0, 1, 2];
/** The replicas have fallen behind by this second. */
const LAGGING_S = 1;

/** @param used the nodes that the application sends commands to */
export function violationFaults(
  setup: RunSetup,
  used: readonly number[],
): readonly FaultSequence[] {
  const shards = [...new Set(used.map((node) => setup.processes[node]?.shard ?? -1))]
    .filter((shard) => shard >= 0)
    .slice(0, SHARDS_MAX);
  const processes = setup.processes.filter(({ shard }) => shard < 0 || shards.includes(shard));
  const onMasters = (act: FaultKind, second = 0): readonly SearchFault[] =>
    shards.map((shard) => {
      const members = processes.filter((one) => one.shard === shard);
      return { act, who: firstShardOf({ processes: members }).master, shard, second };
    });
  const pauses = (second: number): readonly SearchFault[] =>
    Array.from({ length: instancesToSeparate(setup) }, (_, at) => ({
      act: second === 0 ? 'pauseClient' : 'longPause',
      who: `${at + 1}`,
      shard: -1,
      second,
    }));
  const [early = [], ...later] = MOMENTS_S.map((second) =>
    [...onMasters('loseReply', second), ...pauses(second)].map((one) => [one]),
  );
  const lag: SearchFault = { act: 'lag', who: '', shard: -1, second: 0 };
  const hasReplicas = processes.filter(holdsData).length > shards.length;
  const lagging = hasReplicas
    ? [[lag], ...onMasters('kill', LAGGING_S).map((kill) => [lag, kill])]
    : [];
  const others = [
    ...onMasters('split'),
    ...singleFaults(setup, (shard) => shard < 0 || shards.includes(shard)),
  ];
  const rows = [...lagging, ...early, ...others.map((one) => [one]), ...later.flat()];
  // A single server has no other node to be isolated from.
  return rows.filter(
    (row) => reading(() => readFaults(faultsOf(row, setup), setupFor(setup, row))).ok,
  );
}

/** Pausing or cutting off the only instance would leave no other request to conflict with. */
function instancesToSeparate({ workload }: RunSetup): number {
  return Math.max(2, workload.instances ?? 1);
}

export function setupFor(setup: RunSetup, row: FaultSequence): RunSetup {
  if (!row.some(({ act }) => act === 'pauseClient' || act === 'longPause' || act === 'split'))
    return setup;
  return { ...setup, workload: { ...setup.workload, instances: instancesToSeparate(setup) } };
}
