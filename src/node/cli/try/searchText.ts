/** Formats the result of a search as text or JSON. */
import type { AttemptRun } from '../../../analysis/runs/breaking/Attempt.ts';
import {
  findResender,
  listUnapplied,
  measureCoverage,
} from '../../../analysis/runs/breaking/findings.ts';
import type { ViolationSearch } from '../../../analysis/runs/breaking/searchViolation.ts';
import { bidiIsolate, escapeHidden } from '../../../model/base/bidiIsolate.ts';
import { SECOND_US } from '../../../model/base/timeUnits.ts';
import type { T } from '../../../text/i18n/translate.ts';
import { ENGINE_VERSION } from '../../../model/protocol/RunSetup.ts';
import type { TrialOutcome } from '../../../model/protocol/Trial.ts';
import {
  describeBacklog,
  describeMark,
  describeUnapplied,
  describeViolation,
  describeViolationCause,
  nameCaller,
} from '../../../text/sentences/application/applicationWords.ts';
import {
  describeCoverage,
  describeFaults,
  describeResends,
  describeSearch,
} from '../../../text/sentences/breaking/searchWords.ts';
import { textTable } from '../textTable.ts';
import { nameDeployment, summarizeDeployment } from './searchedDeployment.ts';

export interface TrialFinding {
  /** The run that decides the result. */
  readonly trial: AttemptRun | undefined;
  readonly result: TrialOutcome;
  readonly link: string | null;
}

interface SearchReport extends TrialFinding {
  readonly search: ViolationSearch;
  readonly warnings: readonly string[];
  /** Null if the search did not try resent commands. */
  readonly resend: TrialFinding | null;
  /** Whether a flag chose the deployment, in which case the text names it. */
  readonly isDeploymentChosen: boolean;
}

/** The options with which each class of ioredis resends nothing. */
const NO_RESEND_OPTIONS = {
  Redis: { maxRetriesPerRequest: 0 },
  Cluster: { retryDelayOnFailover: 0 },
} as const;

const COLUMNS = ['time', 'caller', 'line', 'command', 'node', 'result', 'note'] as const;
type EvidenceRow = Readonly<Record<(typeof COLUMNS)[number], string | number | null>>;

const UNSHARED =
  'The result is unknown, because the program relies on variables that are not shared. No fault was tried.';

export function searchText(t: T, report: SearchReport): string {
  const { search, trial, link, resend, isDeploymentChosen } = report;
  const resendSentences = listResendSentences(t, report).map(bidiIsolate);
  const sentences = [
    ...listSentences(t, report),
    ...(isDeploymentChosen ? [`The search ran on ${nameDeployment(t, search.setup)}.`] : []),
    ...describeUnapplied(t, listUnapplied(search)),
  ];
  return [
    sentences.map(bidiIsolate).join('\n'),
    ...evidenceTable(t, search, trial),
    ...(resend?.trial ? replayText(link) : []),
    ...resendSentences,
    ...evidenceTable(t, search, resend?.trial),
    ...(resend?.trial ? replayText(resend.link) : []),
    ...(search.planned > 1 ? [describeCoverage(t, search).join('\n')] : []),
    ...(resend?.trial ? [] : replayText(link)),
  ].join('\n\n');
}

function evidenceTable(
  t: T,
  search: ViolationSearch,
  trial: AttemptRun | undefined,
): readonly string[] {
  const rows = listEvidence(t, search, trial).map((row) =>
    COLUMNS.map((name) =>
      name === 'time' ? Number(row.time).toFixed(3) : String(row[name] ?? ''),
    ),
  );
  return rows.length > 0 ? [textTable([COLUMNS.map((name) => name.toUpperCase()), ...rows])] : [];
}

function replayText(link: string | null): readonly string[] {
  return link === null ? [] : [`To replay this run, start "npx slotscope" and open:\n${link}`];
}

export function searchJson(t: T, report: SearchReport): string {
  const { search, trial, result, warnings, link, resend } = report;
  const json = {
    result,
    answer: [...listSentences(t, report), ...listResendSentences(t, report)],
    warnings: [...warnings, ...describeUnapplied(t, listUnapplied(search))],
    deployment: summarizeDeployment(search.setup),
    link,
    violation: violationJson(t, search, trial),
    resend: resend && {
      result: resend.result,
      preventedBy: resend.trial ? NO_RESEND_OPTIONS[findResender(resend.trial)] : null,
      link: resend.link,
      violation: violationJson(t, search, resend.trial),
      runs: runsJson(t, search, search.resends?.trials ?? []),
    },
    coverage: {
      ...measureCoverage(search),
      omittedRuns: search.omitted + (search.resends?.omitted ?? 0),
    },
    runs: runsJson(t, search, search.trials),
    engineVersion: ENGINE_VERSION,
  };
  return escapeHidden(JSON.stringify(json, null, 2));
}

function violationJson(
  t: T,
  search: ViolationSearch,
  trial: AttemptRun | undefined,
): object | null {
  const [violation] = trial?.application.violations ?? [];
  if (violation === undefined) return null;
  const { message, line } = violation;
  return { message, line, evidence: listEvidence(t, search, trial) };
}

function runsJson(
  t: T,
  { setup }: ViolationSearch,
  trials: readonly AttemptRun[],
): readonly object[] {
  return trials.map((one) => ({ faults: describeFaults(t, setup, one), result: one.outcome }));
}

function listResendSentences(t: T, { search }: SearchReport): readonly string[] {
  const text = describeResends(t, search).join(' ').trim();
  return text === '' ? [] : [text];
}

function listSentences(t: T, { search, trial, result }: SearchReport): readonly string[] {
  if (trial === undefined && result === 'unknown') return [UNSHARED];
  const summary = describeSearch(t, search).join(' ').trim();
  const { violations: [violation] = [], backlogs = [] } = trial?.application ?? {};
  if (result !== 'broken' || violation === undefined) return [summary];
  return [
    summary,
    describeViolation(t, violation),
    describeViolationCause(t, violation.cause, (node) => search.setup.processes[node]?.name ?? ''),
    ...backlogs.filter(({ count }) => count > 0).map((backlog) => describeBacklog(t, backlog)),
  ].filter((sentence) => sentence !== '');
}

function listEvidence(
  t: T,
  search: ViolationSearch,
  trial: AttemptRun | undefined,
): readonly EvidenceRow[] {
  return (trial?.application.violations[0]?.requests ?? [])
    .flatMap((request) =>
      request.steps.map((step) => ({ ...step, caller: nameCaller(t, request) })),
    )
    .toSorted((a, b) => a.atUs - b.atUs || a.id - b.id)
    .map(({ atUs, caller, line, text, node, reply, mark, lastWriteOf: key }) => ({
      time: atUs / SECOND_US,
      caller,
      line,
      command: text,
      node: search.setup.processes[node]?.name ?? null,
      result: reply,
      note: describeMark(t, mark) || (key && t('application.lastWrite', { key })),
    }));
}
