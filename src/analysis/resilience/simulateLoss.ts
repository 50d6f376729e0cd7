/** Simulates the loss of one failure domain in a copy of a deployment that is ready for it. */
import { SECOND_US } from '../../base/timeUnits.ts';
import { OBSERVATION_US, type WhatIfOutcome } from '../../protocol/Diagnosis.ts';
import { FEW_NODES_MAX } from '../../protocol/Frame.ts';
import type { DomainFailure, DomainFailureResult } from '../../protocol/ResilienceReport.ts';
import type { Engine } from '../../engine/Engine.ts';
import { hasLightWorkload } from '../IdleSkipper.ts';
import { measureImpact } from '../measureImpact.ts';
import { serviceOf } from '../serviceOf.ts';
import { configOf } from '../diagnosis/Scene.ts';
import { watchFuture, type Present } from '../watchFuture.ts';
import { playRun, resumeRun, type Snapshot, type WhatIfRun } from '../WhatIfRun.ts';
import type { Steps } from '../Sandbox.ts';

/**
 * A run that has only just started gets up to this long to serve clients, sync its replicas and
 * let its Sentinels discover the other nodes. Readiness is checked every `SETTLING_STEP_US`.
 */
const SETTLING_US = 30 * SECOND_US;
const SETTLING_STEP_US = 5 * SECOND_US;
/** The longest observation of a failure, however long the configured timeouts are. */
const OBSERVATION_US_MAX = 600 * SECOND_US;
/**
 * The time for a second election, in multiples of the node timeout. Marking a node FAIL takes up to
 * two timeouts, and replicas that split the vote retry four timeouts later.
 */
const SECOND_ELECTION_TIMEOUTS = 7;

export interface Settled extends Present {
  /** Whether the simulated failures may use an `IdleSkipper`. */
  readonly maySkip: boolean;
}

export function* settle(engine: Engine, run: WhatIfRun, fromUs: number): Steps<Settled> {
  return yield* settleFrom((yield* playRun(engine, run, fromUs)).end, run);
}

export function* settleFrom(from: Snapshot, run: WhatIfRun): Steps<Settled> {
  const maySkip = hasLightWorkload(run);
  for (let at = from; ;) {
    const measure = measureImpact(run.setup, at);
    const isSettled =
      measure.unserved === 0 && measure.unlinkedReplicas.length === 0 && isDiscovered(at);
    if (isSettled || at.nowUs >= from.nowUs + SETTLING_US) return { at, measure, maySkip };
    at = yield* resumeRun(at, run, at.nowUs + SETTLING_STEP_US);
  }
}

/** Whether each Sentinel knows its master's replicas and the other Sentinels of that master. */
function isDiscovered({ engine, world }: Snapshot): boolean {
  const { follows } = engine.observers.serviceStatusOf(world);
  const { sentinels } = engine.observers.summarize(world, []);
  return sentinels.every(
    ({ master, replicas, known }) =>
      replicas.length >= follows.filter((one) => one === master).length &&
      known >= sentinels.filter((peer) => peer.master === master).length,
  );
}

/**
 * Returns how long to observe a failure so that the first failover attempt can finish, and so that
 * a second attempt can. A large cluster often needs the second, because many replicas request votes
 * at once.
 */
export function observationsUs({ engine, world }: Snapshot): readonly [number, number] {
  const { observers } = engine;
  const { sentinels } = observers.summarize(world, []);
  const [master = 0] = observers.serviceStatusOf(world).masters;
  const config = configOf(master, { observers, world });
  const timeoutMs =
    config.get('cluster-enabled') === 'yes' ? Number(config.get('cluster-node-timeout')) : 0;
  const bounded = (...waitsMs: number[]): number => {
    const waitUs = Math.ceil(Math.max(...waitsMs) / 1_000) * SECOND_US;
    return Math.min(OBSERVATION_US_MAX, Math.max(OBSERVATION_US, waitUs));
  };
  const first = bounded(2 * timeoutMs, ...sentinels.map((one) => 2 * one.downAfterMs));
  // A Sentinel retries after twice its failover-timeout.
  const second = bounded(
    SECOND_ELECTION_TIMEOUTS * timeoutMs,
    ...sentinels.map((one) => 2 * (one.downAfterMs + one.failoverTimeoutMs)),
  );
  const isLargeCluster = timeoutMs > 0 && observers.nodeCount(world) > FEW_NODES_MAX;
  return [isLargeCluster ? second : first, second];
}

export interface SimulatedLoss {
  readonly result: DomainFailureResult;
  readonly watchedUs: number;
}

/**
 * If writes do not resume although enough nodes remain, the failure is observed again for longer,
 * so that a split vote is reported as a long outage and not as a single point of failure.
 */
export function* simulateLoss(present: Settled, counted: DomainFailure): Steps<SimulatedLoss> {
  const [first, second] = observationsUs(present.at);
  // Outside Cluster, the timeouts matter only if a master is lost or too few replicas remain.
  const isMinor =
    counted.independentMasters !== undefined &&
    counted.place.masters.length + counted.unserved === 0;
  const short = yield* observe(present, counted, isMinor ? OBSERVATION_US : first);
  const mayRetry = short.result.unserved > 0 && counted.unserved === 0 && second > first;
  return mayRetry ? yield* observe(present, counted, second) : short;
}

function* observe(
  present: Settled,
  counted: DomainFailure,
  watchedUs: number,
): Steps<SimulatedLoss> {
  const {
    at: { engine },
    maySkip,
  } = present;
  const { future, world } = yield* watchFuture(engine, present, counted.inputs, watchedUs, {
    maySkip,
  });
  const { unserved } = serviceOf(engine, world);
  const obstacles = unserved > 0 ? counted.obstacles : [];
  const added = yield* lossesBeyondWaiting(present, future, watchedUs);
  return { result: { ...counted, ...future, ...added, unserved, obstacles }, watchedUs };
}

type Losses = Pick<WhatIfOutcome, 'newlyLost' | 'newlyAtRisk'>;

/** The simulations of doing nothing, by their length. */
const waitedOutcomes = new WeakMap<Settled, Map<number, Losses>>();

/** A failure is not blamed for the writes that an ongoing incident loses or endangers anyway. */
function* lossesBeyondWaiting(present: Settled, own: Losses, watchedUs: number): Steps<Losses> {
  const { newlyLost, newlyAtRisk } = own;
  if (newlyLost + newlyAtRisk === 0 || !hasIncident(present)) return { newlyLost, newlyAtRisk };
  const known = waitedOutcomes.get(present) ?? new Map<number, Losses>();
  const { at, maySkip } = present;
  const waited =
    known.get(watchedUs) ??
    (yield* watchFuture(at.engine, present, [], watchedUs, { maySkip })).future;
  waitedOutcomes.set(present, known.set(watchedUs, waited));
  const lost = Math.max(0, newlyLost - waited.newlyLost);
  const unsafe = newlyLost + newlyAtRisk - waited.newlyLost - waited.newlyAtRisk;
  return { newlyLost: lost, newlyAtRisk: Math.max(0, unsafe - lost) };
}

function hasIncident({ at, measure }: Settled): boolean {
  const { writes, unserved, unlinkedReplicas } = measure;
  return writes.atRisk + unserved + unlinkedReplicas.length + at.summarize().faults.length > 0;
}
