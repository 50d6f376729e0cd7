/** The setup of a live world: nodes as redis-server is started by hand, no traffic but what programs send. */
import { fail, ok, type Result } from '../../base/Result.ts';
import type { RequestError } from '../../protocol/messages.ts';
import type { CountedSetup, SentinelCounts } from '../../protocol/CountedSetup.ts';
import { ENGINE_VERSION, NO_WORKLOAD, type RunSetup } from '../../protocol/RunSetup.ts';
import { overSites } from '../../formats/setup/sites.ts';
import { checkCountedSetup } from '../../formats/validation/checkCountedSetup.ts';
import type { RefuseConfig } from '../../protocol/Directives.ts';
import { badDirective } from '../../formats/validation/checkDirectives.ts';
import { introduceSentinels } from './introduceSentinels.ts';

export interface LiveOptions {
  readonly mode: 'cluster' | 'standalone' | 'sentinel';
  readonly masters: number;
  readonly replicas: number;
  readonly empty: number;
  /** The counts of the mode `sentinel`. */
  readonly sentinels?: SentinelCounts | null;
  readonly nodeTimeoutMs: number;
  /** Absent = cold. */
  readonly start?: 'settled' | 'cold';
  /** Data centres, and the way there and back between two; absent = one. */
  readonly sites?: number;
  readonly siteLatencyMs?: number;
  readonly ip: string;
  readonly port: number;
  readonly seed: number;
  /** Directives of every node. */
  readonly config: Readonly<Record<string, string>>;
  readonly cpu: 'real' | 'free';
  /** Wall clock (Unix epoch, µs) at virtual time 0. */
  readonly startWallUs: number;
}

/**
 * Virtual µs before the doors open: a cluster of known nodes serves after two seconds, replicas have their
 * data after the five of repl-diskless-sync-delay and a cron, and everybody lists them (CLUSTER SLOTS
 * leaves out a replica at offset 0) after the first ping of repl-ping-replica-period, ten seconds later.
 */
export const WARM_UP_US = 30_000_000;

/** The network between processes of one machine. */
const NETWORK = {
  latencyUs: 25,
  jitterUs: 8,
  lossPermille: 0,
  bandwidthBps: 0,
  clientLatencyUs: 25,
};

export function liveSetup(
  options: LiveOptions,
  refuseConfig: RefuseConfig,
): Result<RunSetup, RequestError> {
  const { mode, nodeTimeoutMs, config, ip, port, startWallUs, sentinels = null } = options;
  const own =
    mode === 'cluster'
      ? { 'cluster-enabled': 'yes', 'cluster-node-timeout': String(nodeTimeoutMs) }
      : { 'cluster-enabled': 'no' };
  const setup: CountedSetup = {
    engineVersion: ENGINE_VERSION,
    seed: options.seed,
    scenario: 'live',
    topology: {
      masters: options.masters,
      replicasPerMaster: options.replicas,
      emptyNodes: options.empty,
      start: 'formed',
      mode: mode === 'cluster' ? mode : 'standalone',
      ...(sentinels === null ? {} : { sentinels }),
    },
    config: { ...own, ...config },
    network: NETWORK,
    machine: options.cpu === 'free' ? 'free' : 'typical',
    workload: NO_WORKLOAD,
    ...(options.start === 'settled' && { settled: true }),
    live: { ip, firstPort: port, startWallUs },
  };
  const checked = checkCountedSetup(setup, refuseConfig);
  if (!checked.ok) return checked;
  const [bad] = checked.value.dropped;
  if (bad !== undefined) return fail(badDirective(bad));
  return ok(withSites(introduceSentinels(checked.value.setup), options));
}

function withSites(setup: RunSetup, { sites = 1, siteLatencyMs = 0 }: LiveOptions): RunSetup {
  return overSites(setup, sites, siteLatencyMs * 500);
}
