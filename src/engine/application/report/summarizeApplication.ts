/** Describes the application for the page and for experiments. Has no side effects. */
import type {
  ApplicationSummary,
  RequestPeriod,
  RequestReport,
  StepMark,
  Violation,
} from '../../../protocol/Application.ts';
import { instanceCount } from '../../clients/instances.ts';
import type { World } from '../../kernel/World.ts';
import { countWrites, type WriteCounts } from '../../ledger/countWrites.ts';
import { executionOf } from '../../ledger/executions.ts';
import {
  applicationOf,
  type ApplicationState,
  type RequestHistory,
  type RequestCall,
} from '../ApplicationState.ts';
import type { FailedExpectation } from '../program/runCheck.ts';
import { checkResultOf, requestsOf } from './checkResultOf.ts';
import { findCause, type StatusOf } from './findCause.ts';
import { callText } from './stepText.ts';

const REQUESTS_MAX = 8;
const RECENT_NODES_US = 2_000_000;
/** Requests that end this far apart, beyond their longest interval, belong to separate periods. */
const PERIOD_GAP_US = 500_000;

export function summarizeApplication(world: World): ApplicationSummary | undefined {
  const { application } = world;
  if (application === undefined) return undefined;
  const { phase, started, instances, error } = application;
  const check = checkResultOf(application);
  const isStopped = phase === 'stopped';
  let counts: WriteCounts | undefined;
  const statusOf: StatusOf = (serial) =>
    serial < world.ledger.log.start
      ? null
      : (counts ??= countWrites(world)).classifier.statusOf(serial);
  return {
    ...check,
    phase,
    verdict: isStopped && check.verdict !== 'broken' ? 'failed' : check.verdict,
    error: isStopped ? error : (check.error ?? error),
    started,
    succeeded: instances.reduce((sum, one) => sum + one.succeeded, 0),
    failed: instances.reduce((sum, one) => sum + one.failed, 0),
    outcomes: Array.from(application.outcomes, ([text, count]) => ({ text, count })),
    instances: instances.slice(0, instanceCount(world)).map(({ succeeded, failed, sentUs }) => ({
      succeeded,
      failed,
      nodes: [...sentUs].flatMap(([node, atUs]) =>
        world.nowUs - atUs <= RECENT_NODES_US ? node : [],
      ),
    })),
    periods: periodsOf(application),
    recent: Array.from(application.recent, (request) => reportRequest(world, request, statusOf)),
    violations: check.violations.map((one) => reportViolation(world, one, statusOf)),
  };
}

function periodsOf({ tallies, tally, setup }: ApplicationState): readonly RequestPeriod[] {
  const gapUs = PERIOD_GAP_US + 2_000_000 / setup.ratePerSecond;
  const periods: RequestPeriod[] = [];
  for (const { fromUs, toUs, hasServed, hasFailed } of tally === null ? [] : [...tallies, tally]) {
    const state = hasServed ? (hasFailed ? 'partly' : 'served') : 'failed';
    const last = periods.at(-1);
    if (last?.state === state && fromUs - last.toUs <= gapUs)
      periods[periods.length - 1] = { ...last, toUs };
    else periods.push({ state, fromUs, toUs });
  }
  return periods;
}

function reportViolation(
  world: World,
  { message, records }: FailedExpectation,
  statusOf: StatusOf,
): Violation {
  const application = applicationOf(world);
  const all = requestsOf(application, records);
  // An expectation that names no records failed by the time of the latest one.
  const atUs = records.at(-1)?.atUs ?? Math.max(0, checkResultOf(application).lastCheckedUs);
  const evidence = findCause(world, all, atUs, statusOf);
  const shown = [...new Set([...(evidence?.requests ?? []), ...all.toReversed()])]
    .slice(0, REQUESTS_MAX)
    .toSorted((a, b) => a.number - b.number);
  return {
    message,
    fromUs: all[0]?.startUs ?? atUs,
    atUs,
    requests: shown.map((request) => reportRequest(world, request, statusOf)),
    requestCount: all.length,
    cause: evidence?.cause ?? null,
    line: evidence?.step.line ?? null,
  };
}

function reportRequest(world: World, request: RequestHistory, statusOf: StatusOf): RequestReport {
  const { number, instance, startUs, outcome, isFailed } = request;
  const steps = request.steps.map((step) => ({
    kind: step.call.kind,
    atUs: step.atUs,
    line: step.line,
    text: callText(step.call),
    node: step.node,
    reply: step.reply,
    isError: step.error !== null,
    mark: markOf(world, step, statusOf),
  }));
  return { number, instance, startUs, outcome, isFailed, steps };
}

function markOf(world: World, step: RequestCall, statusOf: StatusOf): StepMark | null {
  const { serials } = executionOf(world, step.id);
  if (step.error === 'connection' && serials.length > 0) return 'lostReply';
  const statuses = step.error === null && step.endUs >= 0 ? serials.map(statusOf) : [];
  if (statuses.includes('lost')) return 'lostWrite';
  if (statuses.includes('atRisk')) return 'writeAtRisk';
  if (step.isStale) return 'staleRead';
  return step.pause === null ? null : 'paused';
}
