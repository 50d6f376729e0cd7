/** Applies inputs to a copy of the run and records how clients are served afterwards. */
import type { WhatIfOutcome } from '../../protocol/Diagnosis.ts';
import { FEW_NODES_MAX } from '../../protocol/Frame.ts';
import type { TraceEvent } from '../../protocol/Trace.ts';
import type { WorldInput } from '../../protocol/WorldInput.ts';
import type { Engine, EngineWorld } from '../../engine/Engine.ts';
import { GROUPED_BY } from '../../protocol/groupedEvents.table.ts';
import type { Impact } from './measureImpact.ts';
import { Sandbox, type Steps } from '../Sandbox.ts';
import type { Snapshot } from './WhatIfRun.ts';
import type { LedgerSummary } from '../../protocol/Summary.ts';
import { probeService, type Service } from './probeService.ts';

const SECOND_US = 1_000_000;
/**
 * Once all slots are served again, probe writes are sent only at this interval, in seconds, to
 * confirm that the slots stay served.
 */
const RECHECK_S = 10;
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
}

export function* watchFuture(
  engine: Engine,
  { at, measure }: Present,
  inputs: readonly WorldInput[],
  forUs: number,
): Steps<Observation> {
  const sandbox = Sandbox.ofWorld(engine, at.world);
  const { world } = sandbox;
  for (const input of inputs) sandbox.apply(input);
  const { isServed, outages } = yield* watchService(sandbox, forUs);
  const writes = engine.look.countWrites(world);
  const events = sandbox.eventsFrom(0);
  const future: WhatIfOutcome = {
    inputs,
    servedAfterUs: isServed ? (outages.at(-1)?.[1] ?? 0) : -1,
    outages,
    costs: Math.max(0, writes.lost - measure.writes.lost),
    atRisk: writes.atRisk,
    endangers: Math.max(0, writes.atRisk - measure.writes.atRisk),
    events: eventsToShow(events, engine.look.nodeCount(world)),
  };
  return { future, world, writes, events, refusal: sandbox.refusals()[0]?.text ?? '' };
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
}

function* watchService(sandbox: Sandbox, forUs: number): Steps<Served> {
  const { engine, world } = sandbox;
  const { look } = engine;
  const startUs = world.nowUs;
  const outages: [number, number][] = [];
  let isServed = false;
  for (let second = 1; second * SECOND_US <= forUs; second++) {
    const sinceUs = second * SECOND_US;
    yield* sandbox.runTo(startUs + sinceUs);
    const clients = look.clientSecond(world);
    const isQuiet = clients.errors <= clients.ok * ERRORS_MAX;
    // Without a client workload, an outage produces no client errors that would reveal it, so send
    // probe writes more often in that case.
    const isDue = second % (clients.ok > 0 ? RECHECK_S : 2) === 0;
    if (isServed && isQuiet && !isDue && sinceUs < forUs) continue;
    const service: Service | null =
      isQuiet || clients.ok === 0 ? yield* probeService(engine, world) : null;
    isServed = service?.unserved === 0;
    const last = outages.at(-1);
    if (isServed) continue;
    if (last !== undefined && last[1] === sinceUs - SECOND_US) last[1] = sinceUs;
    else outages.push([sinceUs - SECOND_US, sinceUs]);
  }
  return { isServed, outages };
}
