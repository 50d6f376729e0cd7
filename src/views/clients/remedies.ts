/**
 * Settings that shorten the time in which a master accepts writes that will be lost, and what clients can do: find out
 * whether a replica has a write, or leave a master that does not answer.
 *
 * Source: Redis 7.0's redis.conf and cluster specification, "write safety": a master in the minority stops
 * after a node-timeout; with min-replicas-to-write it stops when no replica has answered for max-lag.
 */
import type { RunSetup } from '../../protocol/RunSetup.ts';
import { isSentinel, holdsData, hasSlots } from '../../protocol/deployment.ts';
import type { Change } from '../../store/story/alternatives.ts';
import { sentinelOptions, type SentinelOptions } from '../../analysis/story/sentinelOptions.ts';

const DEFAULT_TIMEOUT_MS = 15_000;
/** Below, false alarms cost more than the writes are worth. */
const TIMEOUT_MIN_MS = 1_000;
/** A replica answers within some ms; what takes longer has none. */
const WAIT_MS = 500;
/** Libraries wait 5 s or for ever, clients of our own 1 s. */
const CLIENT_TIMEOUT_MS = 500;

/** Accepted by a master that did not know yet that it had lost its office. */
const BY_FORMER_MASTER: ReadonlySet<string> = new Set([
  'minorityMaster',
  'resumedMaster',
  'replacedMaster',
]);

type Setup = Pick<RunSetup, 'config' | 'workload' | 'processes'>;

/**
 * @param setup what it has already is not offered again
 * @param beside replicas that a lost master kept on its side of a cut
 */
export function remediesFor(
  reasons: readonly string[],
  setup: Setup,
  beside = 0,
): readonly Change[] {
  // Nobody was replaced: the server that had them lost them.
  if (reasons.length > 0 && reasons.every((reason) => reason === 'notOnDisk')) return byDisk(setup);
  if (reasons.length > 0 && reasons.every((reason) => reason === 'notPersisted'))
    return [{ config: { appendonly: 'yes', appendfsync: 'always' } }];
  const { workload } = setup;
  const isByFormer = reasons.some((reason) => BY_FORMER_MASTER.has(reason));
  const options = sentinelOptions(setup);
  const remedies: Change[] = [
    ...(isByFormer ? byReplicas(setup, beside) : []),
    ...(options === null ? [] : bySentinels(options, setup)),
    ...(isByFormer ? byNodes(setup) : []),
  ];
  // A replica beside the master confirms what is lost with both.
  if (workload.waitMs === undefined && beside === 0)
    remedies.push({ workload: { waitMs: WAIT_MS } });
  if (workload.timeoutMs === undefined)
    remedies.push({ workload: { timeoutMs: CLIENT_TIMEOUT_MS } });
  return remedies;
}

/** More replicas have to confirm than can stand beside a master that is cut off. */
function byReplicas({ config, processes }: Setup, beside: number): readonly Change[] {
  const wanted = beside + 1;
  const replicas = processes.filter((one) => holdsData(one) && one.shard === 0).length - 1;
  const isSet = Number(config['min-replicas-to-write'] ?? 0) >= wanted;
  if (isSet || (beside > 0 && wanted > replicas)) return [];
  return [{ config: { 'min-replicas-to-write': String(wanted), 'min-replicas-max-lag': '1' } }];
}

function byNodes(setup: Setup): readonly Change[] {
  const timeoutMs = Number(setup.config['cluster-node-timeout'] ?? DEFAULT_TIMEOUT_MS);
  if (!hasSlots(setup) || timeoutMs <= TIMEOUT_MIN_MS) return [];
  const shorterMs = Math.max(TIMEOUT_MIN_MS, Math.round(timeoutMs / 2));
  return [{ config: { 'cluster-node-timeout': String(shorterMs) } }];
}

/** Each write is on the medium before it is answered. */
function byDisk({ config }: Setup): readonly Change[] {
  return config['appendfsync'] === 'always' ? [] : [{ config: { appendfsync: 'always' } }];
}

/**
 * How soon Sentinels act, how many must agree before they do, and how many replicas copy the new master at a time: what
 * these change shows in the longest outage as well.
 */
function bySentinels(
  options: Required<SentinelOptions>,
  { processes, workload }: Setup,
): readonly Change[] {
  const count = processes.filter(isSentinel).length;
  const majority = Math.floor(count / 2) + 1;
  // One of the replicas is the new master, and the old master is away.
  const followers = processes.filter((one) => holdsData(one) && one.shard === 0).length - 2;
  const downAfterMs = options['down-after-milliseconds'];
  const shorterMs = Math.max(TIMEOUT_MIN_MS, Math.round(downAfterMs / 2));
  const changes: Change[] = [];
  if (workload.fixedAddress) changes.push({ asksSentinels: true });
  if (shorterMs < downAfterMs)
    changes.push({ sentinels: { 'down-after-milliseconds': shorterMs } });
  if (options.quorum !== majority) changes.push({ sentinels: { quorum: majority } });
  if (followers > options['parallel-syncs'])
    changes.push({ sentinels: { 'parallel-syncs': followers } });
  return changes;
}
