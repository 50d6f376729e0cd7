/** Applies inputs to a copy of the run and records how clients are served afterwards. */
import { SECOND_US } from '../../base/timeUnits.ts';
import type { SecondStep, WhatIfOutcome } from '../../protocol/Diagnosis.ts';
import { FEW_NODES_MAX } from '../../protocol/Frame.ts';
import type { TraceEvent } from '../../protocol/Trace.ts';
import type { WorldInput } from '../../protocol/WorldInput.ts';
import type { Engine, EngineWorld } from '../../engine/Engine.ts';
import { GROUPED_BY } from '../../protocol/groupedEvents.table.ts';
import type { Impact } from './measureImpact.ts';
import { Sandbox, type Steps } from '../Sandbox.ts';
import type { Snapshot } from './WhatIfRun.ts';
import type { LedgerSummary } from '../../protocol/Summary.ts';
import { IdleSkipper } from './IdleSkipper.ts';
import { probeService } from './probeService.ts';

/**
 * Once all slots are served again, probe writes are sent only at this interval, in seconds, to
 * confirm that the slots stay served.
 */
const RECHECK_S = 10;
/** How long clients keep running after an idle simulation ended with a different service state. */
const RETRY_US = 5 * SECOND_US;
/**
 * The tolerated ratio of failed to successful client commands, so that redirections and an
 * occasional late reply do not count as an outage.
 */
const ERRORS_MAX = 0.05;
/**
 * Maximum number of trace events in the timeline of a what-if result. A longer trace comes from a
 * cluster with too many nodes for a readable timeline.
 */
const EVENTS_MAX = 3_000;
const LARGE_CLUSTER_EVENTS_MAX = 20_000;

/** A snapshot of a run, with the client impact at that time. */
export interface Present {
  readonly at: Snapshot;
  readonly measure: Impact;
}

export interface Observation {
  readonly future: WhatIfOutcome;
  /** The simulation state at the end of the observation. */
  readonly world: EngineWorld;
  readonly events: readonly TraceEvent[];
  readonly writes: LedgerSummary;
  /** The error of the first rejected input, or an empty string if all inputs took effect. */
  readonly refusal: string;
  /** Number of events that the simulation processed. */
  readonly eventCount: number;
}

export interface WatchOptions {
  readonly secondStep?: SecondStep;
  /** Whether to use an `IdleSkipper`. It requires `hasLightWorkload`. */
  readonly maySkip?: boolean;
}

export function* watchFuture(
  engine: Engine,
  { at, measure }: Present,
  inputs: readonly WorldInput[],
  forUs: number,
  { secondStep, maySkip = false }: WatchOptions = {},
): Steps<Observation> {
  const sandbox = Sandbox.ofWorld(engine, at.world);
  for (const input of inputs) sandbox.apply(input);
  const lastUs = at.nowUs + (secondStep?.afterUs ?? 0);
  sandbox.schedule((secondStep?.inputs ?? []).map((input) => ({ atUs: lastUs, input })));
  const skipper = maySkip ? new IdleSkipper(sandbox, lastUs) : null;
  const { isServed, outages, end } = yield* watchService(sandbox, forUs, skipper);
  const { world } = end;
  const writes = engine.observers.countWrites(world);
  const events = end.eventsFrom(0);
  const future: WhatIfOutcome = {
    inputs,
    servedAfterUs: isServed ? (outages.at(-1)?.[1] ?? 0) : -1,
    outages,
    newlyLost: Math.max(0, writes.lost - measure.writes.lost),
    atRisk: writes.atRisk,
    newlyAtRisk: Math.max(0, writes.atRisk - measure.writes.atRisk),
    events: eventsToShow(events, engine.observers.nodeCount(world)),
  };
  const refusal = sandbox.refusals()[0]?.text ?? '';
  return { future, world, writes, events, refusal, eventCount: end.eventCount };
}

/**
 * The timeline of a large cluster does not need each node's view of every other node, so those
 * events are dropped.
 */
function eventsToShow(events: readonly TraceEvent[], nodeCount: number): WhatIfOutcome['events'] {
  if (events.length <= EVENTS_MAX) return events;
  if (nodeCount <= FEW_NODES_MAX) return null;
  const kept = events.filter(({ kind }) => kind === 'cluster.state' || !(kind in GROUPED_BY));
  return kept.length > LARGE_CLUSTER_EVENTS_MAX ? null : kept;
}

interface Served {
  readonly isServed: boolean;
  readonly outages: WhatIfOutcome['outages'];
  /** The sandbox at the end of the observation, or its idle copy. */
  readonly end: Sandbox;
}

function* watchService(
  sandbox: Sandbox,
  forUs: number,
  skipper: IdleSkipper | null,
): Steps<Served> {
  const startUs = sandbox.nowUs;
  const outages: [number, number][] = [];
  const addOutage = (fromUs: number, toUs: number): void => {
    const last = outages.at(-1);
    if (last?.[1] === fromUs) last[1] = toUs;
    else outages.push([fromUs, toUs]);
  };
  let isServed = false;
  for (let sinceUs = SECOND_US; sinceUs <= forUs; sinceUs += SECOND_US) {
    yield* sandbox.runTo(startUs + sinceUs);
    isServed = yield* checkService(sandbox, sinceUs / SECOND_US, isServed && sinceUs < forUs);
    if (!isServed) addOutage(sinceUs - SECOND_US, sinceUs);
    const idle = skipper === null ? null : yield* skipper.skipTo(startUs + forUs);
    if (idle === null) continue;
    const { unserved } = yield* probeService(idle.engine, idle.world);
    if (isServed === (unserved === 0)) {
      if (!isServed) addOutage(sinceUs, forUs);
      return { isServed, outages, end: idle };
    }
    // Service changes without a trace event, for example when a CLIENT PAUSE expires or when the
    // clients reconnect. Only the simulation with clients shows the time of that change.
    skipper?.postpone(RETRY_US);
  }
  return { isServed, outages, end: sandbox };
}

/**
 * Returns whether all slots are served now.
 *
 * @param wasServed whether they were served a second ago, which makes most probes unnecessary
 */
function* checkService(
  { engine, world }: Sandbox,
  second: number,
  wasServed: boolean,
): Steps<boolean> {
  const clients = engine.observers.clientSecond(world);
  const isQuiet = clients.errors <= clients.ok * ERRORS_MAX;
  // Without a client workload, an outage produces no client errors that would reveal it, so send
  // probe writes more often in that case.
  const isDue = second % (clients.ok > 0 ? RECHECK_S : 2) === 0;
  if (wasServed && isQuiet && !isDue) return true;
  if (!isQuiet && clients.ok > 0) return false;
  return (yield* probeService(engine, world)).unserved === 0;
}
