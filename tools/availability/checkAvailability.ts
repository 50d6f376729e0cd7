/** Compares the availability observer with real attempts of new clients, at moments of a run. */
import { unavailableNow } from '../../src/analysis/outcome.ts';
import { availabilityOf, type World } from '../../src/engine/index.ts';
import type { Availability } from '../../src/protocol/Availability.ts';
import { hasSlots, isSentinel } from '../../src/protocol/deployment.ts';
import type { RunSetup } from '../../src/protocol/RunSetup.ts';
import type { ServerName } from '../../src/protocol/servers/serverNames.ts';
import { haltSwarm, type Halt } from '../simulation/haltSwarm.ts';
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

export function checkAvailability(seed: number, server?: ServerName): AvailabilityResult {
  const swarm = drawAvailabilityRun(seed, server);
  const { setup } = swarm;
  const moments: MomentCheck[] = [];
  for (const halt of haltSwarm(swarm, drawCheckedMoments(swarm)))
    moments.push(checkMoment(setup, halt));
  const mode = setup.processes.some(isSentinel) ? 'sentinel' : 'replication';
  return { seed, kind: `${setup.server}/${hasSlots(setup) ? 'cluster' : mode}`, moments };
}

export function checkMoment(_setup: RunSetup, halt: Halt): MomentCheck {
  const world = halt.world as World;
  const availability = availabilityOf(world);
  const probes = probeShards(world);
  const differing = probes.filter(
    (probe) => probe.unserved !== predictedSlots(availability, probe),
  );
  const findings = [
    ...differing.filter(({ hasChanged }) => !hasChanged).map(describeDisagreement),
    ...unrecorded(availability),
  ];
  return {
    confirmed: probes
      .filter((probe) => !differing.includes(probe))
      .map(({ predicted }) => predicted),
    changing: differing.filter(({ hasChanged }) => hasChanged).length,
    findings: findings.map((finding) => `${(world.nowUs / 1e6).toFixed(6)} s: ${finding}`),
  };
}

function predictedSlots(availability: Availability, { access, shard }: Probe): number {
  return availability[access].find((one) => one.shard === shard)?.slots ?? 0;
}

function describeDisagreement({ shard, access, predicted, unserved }: Probe): string {
  return `the observer says "${predicted}" for ${access} in shard ${shard}, but a client failed on ${unserved} slots`;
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
