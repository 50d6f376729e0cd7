import type { CheckReport, ReportedFinding } from './CheckReport.ts';

function isError({ severity }: ReportedFinding): boolean {
  return severity === 'error';
}

/** Whether the check fails, for each value of `--fail-on`. An accepted finding never fails it. */
const FAILS: Readonly<Record<string, (report: CheckReport) => boolean>> = {
  untested: ({ findings, untested }) => untested.length > 0 || findings.some(isError),
  error: ({ findings }) => findings.some(isError),
  incomplete: ({ findings, untested }) =>
    untested.length > 0 || findings.some((one) => isError(one) || one.id.startsWith('unknown-')),
  warning: ({ findings }) => findings.length > 0,
  never: () => false,
};

export const FAIL_LEVELS = Object.keys(FAILS);

export function exitCodeOf(report: CheckReport, level = 'untested'): number {
  return Number(FAILS[level]?.(report) ?? false);
}
