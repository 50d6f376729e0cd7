/**
 * Builds the run summary that the UI receives ten times a second: node names, failovers, client
 * metrics, and counts of lost and at-risk writes. Has no side effects.
 */
import { applicationSummary } from '../clients/applicationRuntime.ts';
import { isSentinel, holdsData } from '../../../model/protocol/deployment.ts';
import type { FailoverPhases, ManualFailover } from '../../../model/protocol/failover/Failover.ts';
import type { ProcessSetup } from '../../../model/protocol/RunSetup.ts';
import type { RecoverySummary } from '../../../model/protocol/RecoverySummary.ts';
import type { RunSummary } from '../../../model/protocol/Summary.ts';
import type { TraceEvent } from '../../../model/protocol/Trace.ts';
import { pastOf, type TracePast } from '../../../model/protocol/TracePast.ts';
import { countIfAny, summarizeLedger } from '../ledger/countWrites.ts';
import { announcedMasters } from '../ledger/ownership/namedMasters.ts';
import { Ownership } from '../ledger/ownership/Ownership.ts';
import { unsafeGroups } from '../ledger/unsafeGroups.ts';
import { unsafeTimes } from '../ledger/unsafeTimes.ts';
import { servedSinceUs } from '../clients/interruptions.ts';
import { okSamplesOf, summarizeClients } from '../clients/metrics.ts';
import { linkFaults } from '../network/faults.ts';
import type { World } from '../kernel/World.ts';
import { atomicMigrations } from './atomicMigrations.ts';
import { busTraffic } from './busTraffic.ts';
import { cachedMaps } from './cachedMaps.ts';
import { listMachines, reachabilityOf, hasUndeliveredCommand } from './reachability.ts';
import { deploymentSummary, nodeSummaries, shardSummaries } from './summaries.ts';
import type { BySeq } from './failover/chainOf.ts';
import { exposedMasters } from './failover/exposedMasters.ts';
import { failoverPhases } from './failover/failoverPhases.ts';
import type { FailoverCase } from './failover/FailoverCase.ts';
import { FailoverCases } from './failover/failoverCases.ts';
import { formationOf } from './formationOf.ts';
import { hazardsOf } from './causes/hazards.ts';
import { liveSettings } from './liveSettings.ts';
import { listManualFailovers } from './failover/manualFailovers.ts';
import { ownCell } from '../topology/identity.ts';
import { lastMerger } from './causes/mergers.ts';
import { shardOwnership } from './shardOwnership.ts';
import { programGroups } from './programGroups.ts';
import { readTrace } from './readTrace.ts';
import { recentEvents } from './recentEvents.ts';
import { refusedRemovals } from './refusedRemovals.ts';
import { sourceLimits } from './sourceLimits.ts';
import { ClusterSnapshot } from './ClusterSnapshot.ts';
import { wasOverruled } from './failover/wasOverruled.ts';
import { openSlots } from './openSlots.ts';
import { riskyPromotions } from './failover/riskyPromotions.ts';
import { operationViews } from './operationViews.ts';
import { operatorViews } from './operatorViews.ts';
import { sentinelFailovers } from './failover/sentinelFailovers.ts';
import { sentinelViews } from './sentinelViews.ts';
import { streamViews } from './streamViews.ts';
import { ongoingCauses, type CommandOf } from './causes/ongoingCauses.ts';
import { availabilityOf } from './availability/availabilityOf.ts';
import { countUnreplicated } from '../ledger/countUnreplicated.ts';
import { slotOwnership } from './slotOwnership.ts';
import { supervisorView } from './supervisorView.ts';
import { versionSummary } from './versionSummary.ts';
import { withExternalWrite } from './failover/externalWrites.ts';
import { summarizeLoad } from './load/summarizeLoad.ts';
import { isRelevantFailover, summarizeLab } from './lab/summarizeLab.ts';
import { isClusterWorld } from '../kernel/Deployment.ts';
import { listEpisodes } from './episodes/listEpisodes.ts';
import type { ClientSecond } from '../../../model/protocol/ClientsSummary.ts';

/**
 * Maximum number of failovers that are described in detail for the UI; older ones appear only on
 * the timeline. The limit grows with the cluster, because a large cluster may lose half of its
 * masters at once.
 */
function failoversMax({ servers }: World): number {
  return Math.max(50, servers.length >> 1);
}

/** The workload's results in the last full second of simulated time. */
export function clientSecond(world: World): ClientSecond {
  const clients = summarizeClients(world);
  return {
    second: Math.floor(world.nowUs / 1_000_000),
    ok: clients.okPerSecond,
    okSamples: okSamplesOf(world),
    ...(clients.traffic && { traffic: clients.traffic }),
    ...(clients.waiting && { waiting: clients.waiting }),
    errors: clients.errorsPerSecond,
    redirects: clients.redirectsPerSecond,
    latencyP50Us: clients.latencyP50Us,
    latencyP99Us: clients.latencyP99Us,
  };
}

/**
 * Builds the `RunSummary`, the overview of the simulation's current state that the UI displays.
 *
 * @param trace all retained trace events of the current timeline, without gaps: either a list that
 *   ends now, or a trace that successive calls read incrementally
 */
export function summarize(world: World, trace: TracePast | readonly TraceEvent[]): RunSummary {
  const past = 'readings' in trace ? trace : pastOf(trace);
  const roll = new ClusterSnapshot(world);
  const handovers = listManualFailovers(world, past);
  const state = summarizeState(world, past, roll, handovers);
  const failovers = allFailovers(world, past, roll, state.sentinels);
  return { ...state, episodes: listEpisodes(world, past, { ...state, failovers, handovers }) };
}

function summarizeState(
  world: World,
  past: TracePast,
  roll: ClusterSnapshot,
  handovers: readonly ManualFailover[],
): Omit<RunSummary, 'episodes'> {
  const cases = casesOf(world, past);
  const isWatched = world.processes.some(isSentinel);
  const sentinels = isWatched ? sentinelViews(world) : [];
  const reachability = reachabilityOf(world);
  const masters = new Ownership(world);
  const ownership = shardOwnership(world, masters);
  const slots = isClusterWorld(world)
    ? slotOwnership(world, masters.owners, reachability)
    : undefined;
  const writes = countIfAny(world, masters);
  const supervisor = supervisorView(world);
  const versions = versionSummary(world);
  const load = summarizeLoad(world);
  const application = applicationSummary(world);
  const open = openSlots(world);
  const commandOf = blockingCommands(world, cases, load);
  return {
    nowUs: world.nowUs,
    nodes: nodeSummaries(world),
    shards: shardSummaries(world),
    faults: linkFaults(world),
    reachability,
    nodeFaults: world.nodeFaults,
    causes: ongoingCauses(world, { commandOf, sentinels, handovers, past }),
    mergers: lastMerger(world, past),
    recent: recentEvents(world, past),
    exposed: exposedMasters(roll, sentinels),
    sentinels,
    ownership,
    streams: streamViews(world, past),
    ledger: summarizeLedger(world, writes),
    unsafeGroups: unsafeGroups(world, writes),
    unsafeTimes: unsafeTimes(world, writes),
    unreplicated: countUnreplicated(world, writes),
    load,
    ...(application !== undefined && { application }),
    settings: liveSettings(world),
    clients: { ...summarizeClients(world), ...cachedMaps(world, masters.owners) },
    availability: availabilityOf(world),
    ...(slots !== undefined && { bus: busTraffic(world), slots }),
    ...formationOf(world),
    deployment: deploymentSummary(world, supervisor),
    ...summarizeLab(world),
    ...hazardsOf(world, slots, ownership, sentinels),
    ...(world.outside !== null && { externalConnections: world.outside.conns.size }),
    programs: programGroups(world, ownership),
    ...summarizeOperations(world, open),
    ...(hasUndeliveredCommand(world) && { hasUndeliveredCommand: true }),
    openSlots: open,
    ...atomicMigrations(world),
    ...(supervisor !== undefined && { supervisor }),
    ...(versions !== undefined && { versions }),
  };
}

/** A command that is repeated is reported as a problem of load, and not once for each call. */
function blockingCommands(world: World, cases: FailoverCases, load: RunSummary['load']): CommandOf {
  const repeating = load.problems.find(({ kind }) => kind === 'slow')?.nodes ?? [];
  return (node) => (repeating.includes(node) ? undefined : cases.commandAt(node, world.nowUs));
}

function summarizeOperations(
  world: World,
  open: RunSummary['openSlots'],
): Pick<
  RunSummary,
  'operators' | 'operations' | 'riskyPromotions' | 'refusedRemovals' | 'sourceLimits'
> {
  const risky = riskyPromotions(world, announcedMasters(world));
  const refused = refusedRemovals(world, open);
  const limits = sourceLimits(world);
  return {
    operators: operatorViews(world),
    ...(world.operations !== undefined && { operations: operationViews(world) }),
    ...(risky.length > 0 && { riskyPromotions: risky }),
    ...(refused.length > 0 && { refusedRemovals: refused }),
    ...(limits.length > 0 && { sourceLimits: limits }),
  };
}

/** The part of the summary that shows whether a run has recovered. It is much cheaper to compute. */
export function summarizeRecovery(world: World, past: TracePast): RecoverySummary {
  const sentinels = world.processes.some(isSentinel) ? sentinelViews(world) : [];
  return {
    faults: linkFaults(world),
    nodeFaults: world.nodeFaults,
    failovers: allFailovers(world, past, new ClusterSnapshot(world), sentinels),
    servedSinceUs: servedSinceUs(world),
    ...(world.operations !== undefined && { operations: operationViews(world) }),
    operators: operatorViews(world),
  };
}

function allFailovers(
  world: World,
  past: TracePast,
  roll: ClusterSnapshot,
  sentinels: RunSummary['sentinels'],
): readonly FailoverPhases[] {
  return [
    ...clusterFailovers(roll, casesOf(world, past), (seq) => past.bySeq(seq)),
    ...(world.processes.some(isSentinel) ? sentinelFailovers(world, past, sentinels) : []),
  ]
    .filter((one) => isRelevantFailover(world, one))
    .slice(-failoversMax(world))
    .map((one) => withExternalWrite(world, one));
}

function casesOf(world: World, past: TracePast): FailoverCases {
  const { processes, setup } = world.shared;
  const shards = world.shards.nodes.map(({ original }) => original);
  const begin = (): FailoverCases => {
    const nodes = [...processes.keys()];
    return new FailoverCases(
      { isServer: processes.map(holdsData), machineOf: listMachines(world) },
      nodes.filter((node) => ownsFirstSlots(processes[node])),
      (seq) => past.bySeq(seq),
      nodes.slice(setup.processes.length),
    );
  };
  return readTrace(past, 'failovers', world, shards.join(), begin);
}

function clusterFailovers(
  roll: ClusterSnapshot,
  cases: FailoverCases,
  bySeq: BySeq,
): readonly FailoverPhases[] {
  const { world } = roll;
  return cases.list
    .filter((one) => isServing(world, one) && !wasOverruled(roll, one))
    .slice(-failoversMax(world))
    .map((one) => failoverPhases(roll, one, bySeq));
}

/** Whether a process owns slots at the start. Slots assigned later appear in the trace. */
function ownsFirstSlots(process: ProcessSetup | undefined): boolean {
  const conf = process?.files?.nodesConf;
  return conf !== undefined && conf !== 'alone' && conf.slots !== undefined;
}

/**
 * Whether a failover record concerns a master that matters to clients. A master without slots
 * serves no clients, so there is nothing to fail over.
 */
function isServing(world: World, one: FailoverCase): boolean {
  if (one.fail !== null || one.attempts.length > 0) return true;
  const cell = ownCell(world, one.master);
  return cell >= 0 && (world.bus.numSlots[cell] as number) > 0;
}
