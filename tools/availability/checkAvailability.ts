/** Compares the availability observer, the headline and the timeline with the attempts of new clients. */
import { unavailableNow } from '../../src/analysis/outcome.ts';
import { serviceSpans } from '../../src/charts/failover/serviceSpans.ts';
import { availabilityOf, type World } from '../../src/engine/index.ts';
import type { Availability } from '../../src/protocol/Availability.ts';
import { hasSlots, isSentinel } from '../../src/protocol/deployment.ts';
import type { ServerName } from '../../src/protocol/servers/serverNames.ts';
import { checkPresent } from '../screen/headline/presentChecks.ts';
import { readHeadline, type ShownHeadline } from '../screen/headline/readHeadline.ts';
import { haltSwarm, type Halt } from '../simulation/haltSwarm.ts';
import type { Extras } from '../simulation/withVersions.ts';
import { drawAvailabilityRun, drawCheckedMoments } from './drawAvailabilityRun.ts';
import { probeShards, type Probe } from './probeShards.ts';

export interface MomentCheck {
  /** The observer's answers that a client confirmed: `available` or a reason. */
  readonly confirmed: readonly string[];
  /** The number of answers that differ from the client's result, but changed during its attempt. */
  readonly changing: number;
  readonly findings: readonly string[];
}

export interface AvailabilityResult {
  readonly seed: number;
  /** The run's server and mode. */
  readonly kind: string;
  readonly moments: readonly MomentCheck[];
}

export function checkAvailability(
  seed: number,
  server?: ServerName,
  extras: Extras = {},
): AvailabilityResult {
  const swarm = drawAvailabilityRun(seed, server, extras);
  const { setup } = swarm;
  const moments: MomentCheck[] = [];
  for (const halt of haltSwarm(swarm, drawCheckedMoments(swarm))) moments.push(checkMoment(halt));
  const mode = setup.processes.some(isSentinel) ? 'sentinel' : 'replication';
  return { seed, kind: `${setup.server}/${hasSlots(setup) ? 'cluster' : mode}`, moments };
}

export function checkMoment(halt: Halt): MomentCheck {
  const world = halt.world as World;
  const availability = availabilityOf(world);
  const probes = probeShards(world);
  const differing = probes.filter((probe) => !agrees(availability, probe));
  const findings = [
    ...differing.filter(({ hasChanged }) => !hasChanged).map(describeDisagreement),
    ...unrecorded(availability),
    ...falseHealth(
      readHeadline({ world, events: halt.events, inputs: halt.given }),
      probes.filter(({ unserved, hasChanged }) => unserved > 0 && !hasChanged),
    ),
  ];
  return {
    confirmed: probes
      .filter((probe) => !differing.includes(probe))
      .map(({ predicted }) => predicted),
    changing: differing.filter(({ hasChanged }) => hasChanged).length,
    findings: findings.map((finding) => `${(world.nowUs / 1e6).toFixed(6)} s: ${finding}`),
  };
}

function agrees(availability: Availability, probe: Probe): boolean {
  const { access, shard, unserved, servedMigrating } = probe;
  const predicted = availability[access].find((one) => one.shard === shard)?.slots ?? 0;
  if (unserved === 0) return predicted === 0;
  return predicted >= unserved && predicted <= unserved + servedMigrating;
}

function describeDisagreement({ shard, access, predicted, unserved }: Probe): string {
  return `the observer says "${predicted}" for ${access} in shard ${shard}, but a client failed on ${unserved} slots`;
}

/** Lists the cases in which the headline or the timeline shows health despite a failed attempt. */
function falseHealth(shown: ShownHeadline, failed: readonly Probe[]): readonly string[] {
  const { summary, headline } = shown;
  const isGreen = ({ shard, access }: Probe): boolean =>
    access === summary.availability.judgedBy &&
    serviceSpans(summary, new Set([shard])).findLast(({ fromUs }) => fromUs <= summary.nowUs)
      ?.look === 'served';
  const mistake = checkPresent(shown);
  return [
    ...(mistake === null ? [] : [mistake]),
    ...(failed.length > 0 && !['outage', 'starting'].includes(headline.lead?.kind ?? '')
      ? ['a client failed, but the headline does not say so']
      : []),
    ...failed
      .filter(isGreen)
      .map(({ shard }) => `a client failed, but the track of shard ${shard} is green`),
  ];
}

/** The outages are recorded change by change, so they must match the answer computed from scratch. */
function unrecorded(availability: Availability): readonly string[] {
  const { outages, startupEndUs } = availability;
  const computed = unavailableNow(availability)
    .filter(({ shard }) => startupEndUs[shard] !== -1)
    .map(({ shard, reason }) => `${shard} ${reason}`);
  const recorded = outages.flatMap(({ shard, isOver, phases }) => {
    const reason = phases.at(-1)?.reason;
    return isOver || reason === 'clientErrors' || reason === 'slowReplies'
      ? []
      : [`${shard} ${reason}`];
  });
  const [now, history] = [computed, recorded].map((list) => list.toSorted().join(', '));
  return now === history ? [] : [`unavailable shards: [${now}]; ongoing outages: [${history}]`];
}
