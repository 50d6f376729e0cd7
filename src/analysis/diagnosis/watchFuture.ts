/** Gives a copy of the run some inputs, and watches what clients get from then on. */
import type { Future } from '../../protocol/Diagnosis.ts';
import { FEW_NODES_MAX } from '../../protocol/Frame.ts';
import type { TraceEvent } from '../../protocol/Trace.ts';
import type { WorldInput } from '../../protocol/WorldInput.ts';
import type { Engine, EngineWorld } from '../../engine/Engine.ts';
import { GROUPED_BY } from '../../protocol/groupedEvents.table.ts';
import { probeService, type Impact, type Service } from './measureImpact.ts';
import { advance, Listener, type Steps, type Snapshot } from './WhatIfRun.ts';
import { isRoleOrLinkChange } from './instability.ts';
import type { LedgerSummary } from '../../protocol/Summary.ts';

const SECOND_US = 1_000_000;
/** Once everything is served it is looked at less often: does it last? */
const LOOKS_AGAIN_S = 10;
/** The first words tell why. */
const REFUSAL_CHARS_MAX = 120;
/** Redirections and a late answer are no outage. */
const ERRORS_MAX = 0.05;
/** A longer trace is of a cluster whose lanes nobody could read. */
const EVENTS_MAX = 3_000;
const CROWD_EVENTS_MAX = 20_000;

/** A moment of a run, and the clients' service then. */
export interface Present {
  readonly at: Snapshot;
  readonly measure: Impact;
}

export interface Watched {
  readonly future: Future;
  /** The copy at the end. */
  readonly world: EngineWorld;
  readonly upheavals: readonly TraceEvent[];
  readonly writes: LedgerSummary;
  /** Inputs that were refused, and errors that consoles were answered. */
  readonly refusals: readonly string[];
}

export function* watchFuture(
  engine: Engine,
  { at, measure }: Present,
  inputs: readonly WorldInput[],
  forUs: number,
): Steps<Watched> {
  const listener = new Listener();
  const world = engine.copyWorld(at.world, listener.sink);
  const given = inputs.map((input) => engine.giveInput(world, input));
  const { isServed, outages } = yield* watchService(engine, world, forUs);
  const writes = engine.look.countWrites(world);
  const events = listener.takeEvents();
  const errors = listener.take().filter(({ kind }) => kind === 'error');
  const future: Future = {
    inputs,
    servedAfterUs: isServed ? (outages.at(-1)?.[1] ?? 0) : -1,
    outages,
    costs: Math.max(0, writes.lost - measure.writes.lost),
    atRisk: writes.atRisk,
    endangers: Math.max(0, writes.atRisk - measure.writes.atRisk),
    events: eventsToShow(events, engine.look.nodeCount(world)),
  };
  const refusals = [
    ...given.flatMap((answer) => (answer.ok ? [] : [answer.error.text])),
    ...errors.map(({ text }) => text.trim().slice(0, REFUSAL_CHARS_MAX)),
  ];
  return { future, world, writes, refusals, upheavals: events.filter(isRoleOrLinkChange) };
}

/** The bands of a crowd are drawn without what each node thinks of each other one. */
function eventsToShow(events: readonly TraceEvent[], nodeCount: number): Future['events'] {
  if (events.length <= EVENTS_MAX) return events;
  if (nodeCount <= FEW_NODES_MAX) return null;
  const kept = events.filter(({ kind }) => kind === 'cluster.state' || !(kind in GROUPED_BY));
  return kept.length > CROWD_EVENTS_MAX ? null : kept;
}

interface Served {
  readonly isServed: boolean;
  readonly outages: Future['outages'];
}

function* watchService(engine: Engine, world: EngineWorld, forUs: number): Steps<Served> {
  const { look } = engine;
  const startUs = world.nowUs;
  const outages: [number, number][] = [];
  let isServed = false;
  for (let second = 1; second * SECOND_US <= forUs; second++) {
    const sinceUs = second * SECOND_US;
    yield* advance(engine, world, startUs + sinceUs);
    const clients = look.clientSecond(world);
    const isQuiet = clients.errors <= clients.ok * ERRORS_MAX;
    // Without clients of its own a run gives no sign when the service ends.
    const isDue = second % (clients.ok > 0 ? LOOKS_AGAIN_S : 2) === 0;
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
