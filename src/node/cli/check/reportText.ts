/** Formats the report for a terminal. The findings come first, and `--verbose` adds the rest. */
import {
  isLoopback,
  leadingAddress,
} from '../../../analysis/twin/texts/topology/ReportedAddress.ts';
import { bidiIsolate } from '../../../model/base/bidiIsolate.ts';
import { SECOND_US } from '../../../model/base/timeUnits.ts';
import { formatOutage } from '../../../text/sentences/resilience/resilienceWords.ts';
import type { Mode } from '../../../model/protocol/deployment.ts';
import { SERVER_LABELS } from '../../../model/protocol/servers/serverNames.ts';
import type { ExplainedRemedy } from '../../../text/sentences/explainWords.ts';
import { listNames } from '../../../analysis/twin/check/Sources.ts';
import { kindOf, UNREAD_CONTAINER } from '../../../analysis/twin/check/findings.ts';
import { textTable } from '../textTable.ts';
import type {
  AcceptedFinding,
  CheckedDeployment,
  CheckedUpgrade,
  CheckReport,
  ReportedFailure,
  ReportedFinding,
  ReportedNode,
  TestedRestart,
} from './CheckReport.ts';

const ROWS_MAX = 12;
const RANGES_MAX = 3;
const WIDTH = 100;
const MODES: Readonly<Record<Mode, string>> = {
  cluster: 'Cluster',
  sentinel: 'with Sentinel',
  replication: 'without automatic failover',
};
const UNREAD_KINDS = new Set(UNREAD_CONTAINER.map(kindOf));

/** The findings of the short report get this many lines, so that the whole report fits on a screen. */
const FINDING_LINES_MAX = 24;
const BRIEF_FINDINGS_MAX = 4;
const SIMULATED_WRITES = '(the writes are those of the assumed workload)';
const DEPLOYMENTS_MAX = 3;
const NOTES_MAX = 4;

export function reportText(whole: CheckReport, isVerbose = false): string {
  const report = {
    ...whole,
    findings: distinct(whole.findings),
    accepted: distinct(whole.accepted),
  };
  const { deployments, findings, accepted, remedies, notes } = report;
  const details = [
    acceptedSection(accepted),
    section(`${proofOf(report)} remedies, best first`, remedies.flatMap(remedyLines)),
    ...deployments.flatMap((one) => deploymentSections(one, report)),
    section('Notes', notes.flatMap(listItem)),
  ];
  const findingSections = isVerbose
    ? findings.map((one) => [...findingLines(one), ...diffLines(one)])
    : firstFindings(findings);
  const substitutions = substitutionSection(report, findingSections, isVerbose);
  const sections = [
    ...findingSections,
    ...(isVerbose
      ? [substitutions, ...details]
      : [acceptedSection(accepted, BRIEF_FINDINGS_MAX), substitutions, summaryLines(report)]),
    ...report.upgrades.flatMap(upgradeSections),
    wrapped(lastLine(report), ''),
  ];
  return sections
    .filter(({ length }) => length > 0)
    .map((lines) => lines.map(printedLine).join('\n'))
    .join('\n\n');
}

/** Deployments that share a file can have the same finding, and its text does not name the deployment. */
function distinct<Finding extends ReportedFinding>(
  findings: readonly Finding[],
): readonly Finding[] {
  const keyOf = (one: Finding): string => JSON.stringify({ ...one, deployment: null });
  return [...new Map(findings.map((one) => [keyOf(one), one])).values()];
}

/** A name must not start a line of its own, or one that a CI service takes for a command, such as `::error::`. */
function printedLine(line: string): string {
  return bidiIsolate(line.replaceAll(/[\r\n]+/g, ' '))
    .replace(/^(\s*):(?=:)/, String.raw`$1\u003a`)
    .replaceAll(/#(?=#(?:vso)?\[)/g, String.raw`\u0023`);
}

/** The diffs get only the lines that the findings leave, apart from the first finding's. */
function firstFindings(findings: readonly ReportedFinding[]): readonly (readonly string[])[] {
  const linesOf = (list: readonly ReportedFinding[]): number =>
    list.reduce((sum, one) => sum + findingLines(one).length + 1, 0);
  const shown = findings
    .slice(0, FINDING_LINES_MAX)
    .filter((_, at) => at === 0 || linesOf(findings.slice(0, at + 1)) <= FINDING_LINES_MAX);
  let room = FINDING_LINES_MAX - linesOf(shown);
  const whole = shown.map((finding, at) => {
    const diff = diffLines(finding);
    const fits = at === 0 || diff.length <= Math.max(1, room);
    const added = fits ? diff : ['    --verbose shows the diff.'];
    room -= added.length;
    return [...findingLines(finding), ...added];
  });
  const rest = findings.slice(whole.length);
  const more = rest.length - BRIEF_FINDINGS_MAX;
  return [
    ...whole,
    [
      ...rest.slice(0, BRIEF_FINDINGS_MAX).map(briefLine),
      ...(more > 0 ? [`  … and ${more} more.`] : []),
    ],
  ];
}

function proofOf({ deployments }: CheckReport): string {
  return deployments.some((one) => one.dependsOnSubstitution) ? 'Simulated' : 'Tested';
}

/** Names the substitutions that no printed finding states. */
function substitutionSection(
  { deployments }: CheckReport,
  findingSections: readonly (readonly string[])[],
  isVerbose: boolean,
): readonly string[] {
  const printed = findingSections.flat().join(' ').replaceAll(/\s+/g, ' ');
  const all = [...new Set(deployments.flatMap((one) => one.substitutions))].filter(
    (one) => !printed.includes(one),
  );
  const shown = isVerbose ? all : all.slice(0, NOTES_MAX);
  const more = all.length > shown.length ? [`  … and ${all.length - shown.length} more.`] : [];
  return section('Substitutions in the twin', [...shown.flatMap(listItem), ...more]);
}

function summaryLines(report: CheckReport): readonly string[] {
  const { deployments, assumptions, notes, mainNotes } = report;
  if (deployments.length === 0)
    return notes.slice(0, ROWS_MAX).flatMap((note) => wrapped(note, ''));
  const more = deployments.length - DEPLOYMENTS_MAX;
  const rest = [
    counted(assumptions.length, 'assumption'),
    ...(notes.length > 0 ? [counted(notes.length, 'note')] : []),
  ];
  return [
    ...deployments.slice(0, DEPLOYMENTS_MAX).map((one) => heading(one, report)),
    ...(more > 0 ? [`… and ${counted(more, 'more deployment')}.`] : []),
    ...mainNotes.slice(0, NOTES_MAX).flatMap((note) => wrapped(`Note: ${note}`, '')),
    ...wrapped(
      `--verbose lists the nodes, the ${proofOf(report).toLowerCase()} failures, ${rest.join(', ')} and a link to the twin.`,
      '',
    ),
  ];
}

/** The verdict is given only if nothing in the report contradicts it. */
function lastLine(report: CheckReport): string {
  const { findings, accepted, isComplete, deployments, restarts, verdict } = report;
  const countOf = (severity: ReportedFinding['severity']): string =>
    counted(findings.filter((one) => one.severity === severity).length, severity);
  const counts = [
    countOf('error'),
    countOf('warning'),
    ...(accepted.length > 0 ? [`${accepted.length} accepted`] : []),
  ].join(', ');
  if (report.untested.length > 0)
    return `${counts}. The check is incomplete, because it did not test ${listNames(report.untested)}.`;
  if (!isComplete)
    return `${counts}. The check is incomplete, because a part of the input was not understood or had to be guessed.`;
  const isClean = findings.length + accepted.length === 0 && deployments.length === 1;
  const isUntested =
    restarts.some((one) => one.verdict === 'unknown') || (isClean && restarts.length === 0);
  const untested = isUntested ? ' Automatic restarts were not tested.' : '';
  return `${counts}.${isClean ? ` ${verdict}` : ''}${untested}`;
}

function deploymentSections(
  deployment: CheckedDeployment,
  report: CheckReport,
): readonly (readonly string[])[] {
  const { failures, restarts } = report;
  const { name, settings, nodes, assumptions, verdict, link } = deployment;
  const directives = Object.entries(settings).map(
    ([directive, value]) => `${directive} ${value || '""'}`,
  );
  const own = failures.filter((failure) => failure.deployment === name);
  return [
    [
      heading(deployment, report),
      ...shortened(nodes, (shown) =>
        tableLines(shown.map((node) => nodeRow(node, deployment.versions.length > 1))),
      ),
      ...(directives.length === 0 ? [] : wrapped(`Settings: ${directives.join(', ')}`, '  ')),
    ],
    section(`Single failures ${SIMULATED_WRITES}`, shortened(own, failureLines)),
    section(
      `Restarts ${SIMULATED_WRITES}`,
      shortened(
        restarts.filter((one) => one.deployment === name),
        restartLines,
      ),
    ),
    wrapped(verdict, ''),
    section(
      'Assumptions',
      assumptions.filter((one) => !deployment.substitutions.includes(one)).flatMap(listItem),
    ),
    link === null ? [] : ['To explore the twin, run `npx slotscope` and open:', link],
  ];
}

function upgradeSections(upgrade: CheckedUpgrade): readonly (readonly string[])[] {
  const { deployment, summary, obstacles, steps, rollback, caveats, rollout } = upgrade;
  return [
    [...wrapped(`${deployment}: ${summary}`, ''), ...obstacles.flatMap(listItem)],
    wrapped(upgrade.preparation.join(' '), ''),
    ...steps.map(({ title, lines, crashes }, at) => [
      ...wrapped(title, `${at + 1}. `),
      ...lines.map((line) => `     ${line}`),
      ...crashes.flatMap((crash) => wrapped(crash.summary, '   ')),
    ]),
    wrapped(upgrade.completion.join(' '), ''),
    wrapped(rollback, ''),
    caveats.flatMap((caveat) => wrapped(caveat, '')),
    wrapped(rollout?.summary ?? '', ''),
  ];
}

function section(title: string, lines: readonly string[]): readonly string[] {
  return lines.length === 0 ? [] : [title, ...lines];
}

function shortened<Row>(
  rows: readonly Row[],
  linesOf: (shown: readonly Row[]) => readonly string[],
): readonly string[] {
  if (rows.length === 0) return [];
  const more = rows.length - ROWS_MAX;
  const rest = more > 0 ? [`  … and ${more} more, which --json lists.`] : [];
  return [...linesOf(rows.slice(0, ROWS_MAX)), ...rest];
}

function counted(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? '' : 's'}`;
}

/** The findings that say that the twin has nodes which the sources do not show. */
const GUESSED_NODES = /^unknown-(?:count|master|replicas|roles)\//;

/** Whether the twin has given a node a machine of its own, because its loopback address names none. */
function isUnlocated({ address, machine }: ReportedNode): boolean {
  return isLoopback(leadingAddress(address)?.host ?? null) && !isLoopback(machine);
}

/** Beside routable addresses, a loopback address names no machine, so their number is unknown. */
function countMachines(nodes: readonly ReportedNode[]): readonly string[] {
  const isOnlyOwnLine =
    nodes.length > 1 && nodes.filter(({ machine }) => isLoopback(machine)).length === 1;
  if (isOnlyOwnLine || nodes.some(isUnlocated)) return [];
  return [counted(new Set(nodes.map(({ machine }) => machine)).size, 'machine')];
}

function heading(deployment: CheckedDeployment, { findings, accepted }: CheckReport): string {
  const { name, mode, nodes } = deployment;
  const having = (role: ReportedNode['role']) => nodes.filter((node) => node.role === role).length;
  const sizes = [
    counted(having('master'), 'master'),
    counted(having('replica'), 'replica'),
    ...(mode === 'sentinel' ? [counted(having('sentinel'), 'Sentinel')] : []),
    ...countMachines(nodes),
  ];
  const isGuessed = [...findings, ...accepted].some(
    (one) => one.deployment === name && GUESSED_NODES.test(one.id),
  );
  const mayLackNodes =
    [...findings, ...accepted].some(
      (one) => one.deployment === null && UNREAD_KINDS.has(one.id.replace(/\/.*/s, '')),
    ) || findings.some(({ id }) => id.startsWith('unknown-image/'));
  const kind = mayLackNodes && mode === 'replication' ? 'with no known Sentinel' : MODES[mode];
  return `${name}: ${versionsText(deployment)} ${kind}, ${sizes.join(', ')}${isGuessed ? ' (partly assumed)' : ''}`;
}

function versionsText({ versions, server, nodes }: CheckedDeployment): string {
  if (versions.length === 0) return `${SERVER_LABELS[server]} (assumed)`;
  const simulated = [...new Set(nodes.map((node) => SERVER_LABELS[node.server]))];
  const isExact = versions.every((version) => simulated.includes(version));
  return versions.join(' + ') + (isExact ? '' : ` (simulated as ${simulated.join(' + ')})`);
}

function nodeRow(node: ReportedNode, showsVersion: boolean): string[] {
  const { name, role, address, machine, site, slots, isDown, version } = node;
  const ranges = slots.slice(0, RANGES_MAX).map((range) => [...new Set(range)].join('-'));
  const details = [
    ...(showsVersion ? [version ?? 'unknown version'] : []),
    ...(address.includes(machine) || isUnlocated(node) ? [] : [`machine ${machine}`]),
    ...(site === null ? [] : [`site ${site}`]),
    ...(ranges.length === 0 ? [] : [`slots ${ranges.join(' ')}${slots[RANGES_MAX] ? ' …' : ''}`]),
    ...(isDown ? ['down'] : []),
  ];
  return [name, role, address, details.join(', ')];
}

function listItem(sentence: string): readonly string[] {
  return wrapped(sentence, '  - ');
}

function placeOf({ file, line }: ReportedFinding): string {
  return line === null ? file : `${file}:${line}`;
}

function briefLine(finding: ReportedFinding): string {
  return `  ${finding.severity}: ${finding.id} at ${placeOf(finding)}`;
}

function findingLines(finding: ReportedFinding): readonly string[] {
  const { severity, title, id, detail, fix } = finding;
  return [
    ...wrapped(`${severity}: ${title}`, ''),
    `  ${placeOf(finding)}  ${id}`,
    ...wrapped(detail, '  '),
    ...(fix === '' ? [] : wrapped(`Fix: ${fix}`, '  ')),
  ];
}

/** The diff needs no second heading, and no first one if it is about the finding's own file. */
function diffLines({ diff, file }: ReportedFinding): readonly string[] {
  const isNeeded = (line: string): boolean =>
    line !== '' && !line.startsWith('+++ ') && (line !== `--- ${file}` || !diff.startsWith(line));
  return diff
    .split('\n')
    .filter(isNeeded)
    .map((line) => `    ${line}`);
}

function acceptedSection(accepted: readonly AcceptedFinding[], max = Infinity): readonly string[] {
  const lines = accepted.slice(0, max).flatMap(({ id, reason }) => listItem(`${id}: ${reason}`));
  const more = accepted.length - max;
  return section('Accepted findings', more > 0 ? [...lines, `  … and ${more} more.`] : lines);
}

function remedyLines(remedy: ExplainedRemedy, at: number): readonly string[] {
  const { title, cost, commands, isRecommended } = remedy;
  return [
    ...wrapped(`${title}${isRecommended ? ' (recommended)' : ''}. ${cost}`, `  ${at + 1}. `),
    ...commands.filter((line) => line !== title).map((line) => `       ${line}`),
  ];
}

function failureLines(failures: readonly ReportedFailure[]): readonly string[] {
  const rows = failures.map((one) => [
    one.title,
    downtimeOf(one),
    ...[one.lostWrites, one.writesAtRisk].map((count) => String(count ?? '–')),
  ]);
  return tableLines([['Failure', 'Writes fail for', 'Lost writes', 'At risk'], ...rows]);
}

function restartLines(restarts: readonly TestedRestart[]): readonly string[] {
  const rows = restarts.map(({ title, verdict, downtimeSeconds, lostWrites, writesAtRisk }) => [
    title,
    verdict,
    downtimeSeconds === null
      ? verdict === 'unknown'
        ? '–'
        : 'until repaired'
      : inSeconds(downtimeSeconds),
    ...[lostWrites, writesAtRisk].map((count) => String(count ?? '–')),
  ]);
  return tableLines([['Restart', 'Result', 'Writes fail for', 'Lost writes', 'At risk'], ...rows]);
}

function inSeconds(seconds: number): string {
  return formatOutage(Math.round(seconds * SECOND_US));
}

function downtimeOf({ isSinglePoint, isSimulated, downtimeSeconds }: ReportedFailure): string {
  if (isSinglePoint) return 'until repaired';
  if (!isSimulated) return 'not simulated';
  return downtimeSeconds === null ? 'the whole test' : inSeconds(downtimeSeconds);
}

function tableLines(rows: readonly (readonly string[])[]): readonly string[] {
  return textTable(rows)
    .split('\n')
    .map((line) => `  ${line}`);
}

/**
 * Breaks a text into lines on a terminal. In a pipe each sentence stays on one line, so that it can
 * be searched for.
 */
function wrapped(text: string, prefix: string): readonly string[] {
  const width = process.stdout.isTTY ? Math.min(WIDTH, process.stdout.columns) : Infinity;
  const lines: string[] = [];
  for (const word of text.split(/\s+/).filter((one) => one !== '')) {
    const last = lines.at(-1);
    if (last !== undefined && last.length + word.length < width)
      lines[lines.length - 1] = `${last} ${word}`;
    else lines.push(`${last === undefined ? prefix : ' '.repeat(prefix.length)}${word}`);
  }
  return lines;
}
