/**
 * Joins the periods in which a shard was unavailable, and those in which its clients kept failing,
 * into outages. This is the only definition of an outage.
 */
import { HOUR_US } from '../../../model/base/timeUnits.ts';
import {
  CLIENT_REASONS,
  STALL_US,
  type Outage,
  type OutagePhase,
  type OutageReason,
} from '../../../model/protocol/Availability.ts';
import type { World } from '../kernel/World.ts';
import type { AvailabilityState, OutagePeriod } from './AvailabilityState.ts';

/** The number of finished periods that a run keeps, in addition to those for each shard and hour. */
const PERIODS_MAX = 1_024;
const PERIODS_PER_SHARD = 8;
/** A machine's failure needs about 3 to 7 periods with three shards. This is enough for several an hour. */
const PERIODS_PER_HOUR = 128;

/** These reasons only delay a command. */
const DELAYS: ReadonlySet<OutageReason> = new Set(['frozen', 'busy', 'clientsPaused']);

/** A handover can leave a shard without a master for a round trip, which is less than this. */
const HANDOVER_US = 1_000;

/** @param periods those of one instance of the clients. An ongoing period ends at Infinity. */
export function joinPeriods(periods: readonly OutagePeriod[], nowUs: number): readonly Outage[] {
  return runsOf(periods)
    .filter((run) => !isShortDelay(run))
    .map((run) => outageOf(run, nowUs))
    .toSorted((a, b) => a.fromUs - b.fromUs || a.shard - b.shard);
}

/** Periods of one shard that overlap or touch, in the order in which they began. */
interface Run {
  readonly shard: number;
  readonly fromUs: number;
  toUs: number;
  readonly periods: OutagePeriod[];
}

function runsOf(periods: readonly OutagePeriod[]): readonly Run[] {
  const runs: Run[] = [];
  for (const period of periods.toSorted((a, b) => a.shard - b.shard || a.fromUs - b.fromUs)) {
    const { shard, fromUs, toUs } = period;
    const last = runs.at(-1);
    if (last?.shard !== shard || last.toUs < fromUs)
      runs.push({ shard, fromUs, toUs, periods: [period] });
    else {
      last.toUs = Math.max(last.toUs, toUs);
      last.periods.push(period);
    }
  }
  return runs;
}

function outageOf(run: Run, nowUs: number): Outage {
  const { shard, fromUs, toUs } = run;
  return {
    shard,
    fromUs,
    toUs: Math.min(toUs, nowUs),
    isOver: toUs < Infinity,
    phases: phasesOf(run),
  };
}

/** The clients' failures explain only the time in which the shard was available. */
function phasesOf({ periods, fromUs, toUs }: Run): readonly OutagePhase[] {
  const ofClients = periods.filter(({ reason }) => CLIENT_REASONS.includes(reason));
  const isDivided = periods.some(({ views }) => views !== undefined);
  const phases: OutagePhase[] = [];
  let coveredUs = fromUs;
  let next = 0;
  const coverUntil = (untilUs: number): void => {
    for (; coveredUs < untilUs && next < ofClients.length; next++) {
      const period = ofClients[next] as OutagePeriod;
      if (period.toUs <= coveredUs) continue;
      const last = phases.at(-1);
      if (last?.reason !== period.reason || last.error !== period.error)
        phases.push(phaseOf(period, coveredUs));
      coveredUs = period.toUs;
      // The period may go on after the shard's next unavailability.
      if (coveredUs > untilUs) return;
    }
  };
  for (const period of periods) {
    if (CLIENT_REASONS.includes(period.reason)) continue;
    coverUntil(period.fromUs);
    // A change that concerned only another instance has divided a period.
    const last = phases.at(-1);
    const continues = isDivided && last?.reason === period.reason && last.node === period.node;
    if (!continues) phases.push(phaseOf(period, period.fromUs));
    coveredUs = period.toUs;
  }
  coverUntil(toUs);
  return phases;
}

function phaseOf({ reason, node, error }: OutagePhase, fromUs: number): OutagePhase {
  return { fromUs, reason, node, error };
}

/** Whether the periods are over, and did no more than delay some commands briefly. */
function isShortDelay({ fromUs, toUs, periods }: Run): boolean {
  if (toUs - fromUs >= STALL_US || periods.some((one) => one.hasFailedCommand)) return false;
  const refusals = periods.filter(
    (one) => !CLIENT_REASONS.includes(one.reason) && !DELAYS.has(one.reason),
  );
  return refusals.reduce((sum, one) => sum + one.toUs - one.fromUs, 0) < HANDOVER_US;
}

type ObservedRun = Pick<World, 'availability' | 'nowUs'>;

function limitOf({ availability, nowUs }: ObservedRun): number {
  const hours = Math.floor(nowUs / HOUR_US);
  return PERIODS_MAX + PERIODS_PER_SHARD * availability.shards.length + PERIODS_PER_HOUR * hours;
}

/** Whether so many periods are stored that the shortest outages may soon be dropped. */
export function isNearlyFull(world: ObservedRun): boolean {
  return world.availability.ended.length > 0.75 * limitOf(world);
}

/**
 * Stores a finished period. Above the limit, the periods that affect no outage are dropped, and then
 * the shortest outages, until half of the limit is left.
 */
export function keepPeriod(world: ObservedRun, period: OutagePeriod): void {
  if (period.toUs <= period.fromUs) return;
  const state = world.availability;
  const limit = limitOf(world);
  if (state.ended.push(period) <= limit) return;
  const covered = new Set(runsByOwners(state.ended).flat().flatMap(findCoveredPeriods));
  state.ended = state.ended.filter((one) => !covered.has(one));
  if (state.ended.length > limit / 2) dropShortestOutages(state, limit / 2);
}

/**
 * Returns the clients' periods that lie within a period in which their shard was unavailable. They are
 * neither a phase of the outage (see `phasesOf`) nor the reason why it counts (see `isShortDelay`).
 */
function findCoveredPeriods({ periods }: Run): readonly OutagePeriod[] {
  let coveredUs = 0;
  return periods.filter(({ reason, fromUs, toUs }) => {
    if (CLIENT_REASONS.includes(reason)) return toUs <= coveredUs;
    if (toUs - fromUs >= STALL_US) coveredUs = toUs;
    return false;
  });
}

function dropShortestOutages(state: AvailabilityState, periodsKept: number): void {
  // The latest run of a shard may be the beginning of an ongoing outage.
  const weighed = runsByOwners(state.ended).flatMap((runs) =>
    runs.map((run, at) => ({
      run,
      weight: runs[at + 1]?.shard === run.shard ? run.toUs - run.fromUs : Number.MAX_SAFE_INTEGER,
    })),
  );
  state.ended = [];
  for (const { run, weight } of weighed.toSorted((a, b) => b.weight - a.weight)) {
    if (state.ended.length < periodsKept || weight === Number.MAX_SAFE_INTEGER)
      state.ended.push(...shortened(run));
    else state.completeFromUs = Math.max(state.completeFromUs, run.toUs);
  }
}

function runsByOwners(periods: readonly OutagePeriod[]): readonly (readonly Run[])[] {
  return [...Map.groupBy(periods, ownersOf).values()].map(runsOf);
}

/** Identifies the instances of the clients that had a period. */
function ownersOf({ views, instance }: OutagePeriod): string {
  return views?.map((view) => view !== null).join() ?? String(instance);
}

/** Extends one period of a long run over the later ones, whose reasons are then no longer known. */
function shortened({ periods, toUs }: Run): readonly OutagePeriod[] {
  const kept = periods.slice(0, PERIODS_PER_SHARD / 2);
  return kept.map((period, at) =>
    at === kept.length - 1 && periods.length > kept.length ? { ...period, toUs } : period,
  );
}
