/**
 * Finds the measurements recorded on a real redis-server 7.0.15 that have the same fault and
 * topology as a simulated experiment.
 */
import { countSetup } from '../../../model/formats/setup/countSetup.ts';
import { holdsData } from '../../../model/protocol/deployment.ts';
import type { RunSetup } from '../../../model/protocol/RunSetup.ts';
import { detectionMsOf } from './planRuns.ts';
import type { FaultLine } from '../../../model/formats/faults/readFaults.ts';
import { RECORDED_OUTAGES } from './recordedOutages.table.ts';
import { modeOf } from '../../../model/formats/settings/withTopology.ts';
import { DEFAULT_SERVER } from '../../../model/protocol/servers/serverNames.ts';

/**
 * Directives that affect how soon writes resume after a fault. None of them was set when real Redis
 * was measured, so a setup that sets one cannot be compared with those measurements.
 */
const OF_FAILOVER =
  /^(?:min-(?:replicas|slaves)-|hz$|(?:replica|slave)-priority|cluster-(?!enabled|node-timeout))/;
/**
 * The real runs were recorded on a single host, so they are not comparable with a simulation whose
 * network latency is higher than this.
 */
const NEAR_US = 5_000;

/**
 * @returns the recorded write downtimes in seconds, or an empty list if there is no comparable
 *   recording
 */
export function comparableRecordings(
  setup: RunSetup,
  lines: readonly FaultLine[],
): readonly number[] {
  const [input, ...more] = lines.flatMap(({ inputs }) => inputs);
  const { topology } = countSetup(setup);
  const { masters, replicasPerMaster, sentinels } = topology;
  if (lines.some(({ recurring, anyNode }) => recurring || anyNode !== undefined)) return [];
  if (input === undefined || more.length > 0 || !('node' in input) || !isAsRecorded(setup))
    return [];
  const isEven = setup.processes.filter(holdsData).length === masters * (replicasPerMaster + 1);
  const isMaster =
    setup.processes[input.node]?.name.includes('/') === false && input.node < masters;
  const watchers = sentinels === undefined ? '' : ` ${sentinels.quorum}/${sentinels.count}`;
  const key = `${input.type} ${modeOf(setup)} ${masters}+${replicasPerMaster}${watchers} ${detectionMsOf(setup)}`;
  return isEven && isMaster ? (RECORDED_OUTAGES[key]?.ms ?? []).map((ms) => ms / 1_000) : [];
}

function isAsRecorded({ config, processes, network, workload, server }: RunSetup): boolean {
  const names = [config, ...processes.map((one) => one.config ?? {})].flatMap((lines) =>
    Object.keys(lines),
  );
  return (
    (server ?? DEFAULT_SERVER) === DEFAULT_SERVER &&
    !names.some((name) => OF_FAILOVER.test(name)) &&
    Math.max(network.latencyUs, network.sites?.latencyUs ?? 0) <= NEAR_US &&
    network.lossPermille === 0 &&
    workload.library === undefined &&
    workload.timeoutMs === undefined &&
    workload.waitMs === undefined &&
    workload.fixedAddress === undefined
  );
}
