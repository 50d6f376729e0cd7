import type { ApplicationState, ProgramRecord, RequestHistory } from '../ApplicationState.ts';
import { runCheck, type CheckResult } from '../program/runCheck.ts';

/** The latest result for each application, which holds until it has another record. */
const results = new WeakMap<ApplicationState, { records: number; result: CheckResult }>();

export function checkResultOf(application: ApplicationState): CheckResult {
  const { records, setup } = application;
  const known = results.get(application);
  if (known?.records === records.length) return known.result;
  const result = runCheck(setup.source, [...records]);
  results.set(application, { records: records.length, result });
  return result;
}

/** The requests that made these records, in the order in which they started. */
export function requestsOf(
  { running, recorded }: ApplicationState,
  records: readonly ProgramRecord[],
): readonly RequestHistory[] {
  return [...new Set(records.map(({ request }) => request))]
    .toSorted((a, b) => a - b)
    .flatMap((number) => running.get(number) ?? recorded.get(String(number)) ?? []);
}
