/** Counts the outcomes of requests, and keeps the requests that a report may show. */
import { shorten } from '../../base/shorten.ts';
import type { World } from '../kernel/World.ts';
import { forgetExecution } from '../ledger/executions.ts';
import {
  applicationOf,
  instanceAt,
  type Request,
  type RequestHistory,
} from './ApplicationState.ts';

const RECENT_MAX = 10;
const OUTCOMES_MAX = 8;
const OUTCOME_CHARS_MAX = 40;
const TALLY_US = 250_000;
/** The timeline covers at least the last half hour. */
const TALLIES_MAX = 7_200;
/** The memory of a step without its texts. */
const STEP_BYTES = 400;

/** @param text the returned text, or null if the request failed */
export function countOutcome(world: World, instance: number, text: string | null): void {
  const application = applicationOf(world);
  const { outcomes, tallies, tally } = application;
  instanceAt(world, instance)[text === null ? 'failed' : 'succeeded']++;
  if (text !== null) {
    const short = shorten(text, OUTCOME_CHARS_MAX);
    const name = outcomes.has(short) || outcomes.size < OUTCOMES_MAX ? short : '';
    outcomes.set(name, (outcomes.get(name) ?? 0) + 1);
  }
  // The first failure after a steady period starts a tally, so that it is not drawn before its time.
  const isFirstFailure =
    text === null && !tally?.hasFailed && !tallies.at(tallies.length - 1)?.hasFailed;
  const open =
    tally !== null && !isFirstFailure && world.nowUs - tally.fromUs < TALLY_US ? tally : null;
  if (tally !== null && open === null) tallies.push(tally);
  if (tallies.length > TALLIES_MAX) tallies.shift();
  application.tally = {
    fromUs: open?.fromUs ?? world.nowUs,
    toUs: world.nowUs,
    hasServed: open?.hasServed === true || text !== null,
    hasFailed: open?.hasFailed === true || text === null,
  };
}

export function keepRequest(world: World, request: Request): void {
  const application = applicationOf(world);
  const { number, instance, startUs, steps, outcome, isFailed } = request;
  const ended = { number, instance, startUs, steps, outcome, isFailed };
  if (hasRecord(ended)) {
    application.recorded.set(String(number), ended);
    for (const { call } of steps)
      application.historyBytes += STEP_BYTES + JSON.stringify(call).length;
  }
  application.recent.push(ended);
  const dropped = application.recent.length > RECENT_MAX ? application.recent.shift() : undefined;
  if (dropped !== undefined && !hasRecord(dropped))
    for (const { id } of dropped.steps) forgetExecution(world, id);
}

function hasRecord({ steps }: RequestHistory): boolean {
  return steps.some(({ call }) => call.kind === 'record');
}
