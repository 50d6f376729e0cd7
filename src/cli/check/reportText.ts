/** Formats the report for a terminal. Long lists are cut short, and `--json` has them in full. */
import { bidiIsolate } from '../../base/bidiIsolate.ts';
import { SECOND_US } from '../../base/timeUnits.ts';
import { formatOutage } from '../../sentences/safety/resilienceWords.ts';
import type { Mode } from '../../protocol/deployment.ts';
import { SERVER_LABELS } from '../../protocol/servers/serverNames.ts';
import type { ExplainedRemedy } from '../../sentences/explainWords.ts';
import { textTable } from '../textTable.ts';
import type { CheckReport, DeploymentFacts, Failure, Finding, NodeFacts } from './CheckReport.ts';

const ROWS_MAX = 12;
const RANGES_MAX = 3;
const WIDTH = 100;
const MODES: Readonly<Record<Mode, string>> = {
  cluster: 'Cluster',
  sentinel: 'with Sentinel',
  replication: 'without automatic failover',
};

export function reportText(report: CheckReport): string {
  const { deployment, assumptions, notes, findings, remedies, failures, verdict, link } = report;
  const countOf = (severity: Finding['severity']): string =>
    counted(findings.filter((one) => one.severity === severity).length, severity);
  // If there is a single point of failure, the verdict only repeats the first finding.
  const conclusion = failures.some(({ isSinglePoint }) => isSinglePoint) ? '' : (verdict ?? '');
  const sections = [
    deployment === null ? [] : deploymentLines(deployment),
    section('Assumptions', assumptions.flatMap(listItem)),
    section('Notes', notes.flatMap(listItem)),
    section(
      'Findings',
      shortened(findings, (shown) => shown.flatMap(findingLines)),
    ),
    section('Tested remedies, best first', remedies.flatMap(remedyLines)),
    section('Single failures', shortened(failures, failureLines)),
    link === null ? [] : ['To explore the twin, run `npx slotscope` and open:', link],
    wrapped(`${countOf('error')}, ${countOf('warning')}. ${conclusion}`, ''),
  ];
  return sections
    .filter(({ length }) => length > 0)
    .map((lines) => lines.map(bidiIsolate).join('\n'))
    .join('\n\n');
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

function deploymentLines({ mode, server, settings, nodes }: DeploymentFacts): readonly string[] {
  const having = (role: NodeFacts['role']) => nodes.filter((node) => node.role === role).length;
  const machines = new Set(nodes.map(({ machine }) => machine)).size;
  const sizes = [
    counted(having('master'), 'master'),
    counted(having('replica'), 'replica'),
    ...(mode === 'sentinel' ? [counted(having('sentinel'), 'Sentinel')] : []),
  ];
  const directives = Object.entries(settings).map(([name, value]) => `${name} ${value || '""'}`);
  return [
    `${SERVER_LABELS[server]} ${MODES[mode]}: ${sizes.join(', ')}, ${counted(machines, 'machine')}`,
    ...shortened(nodes, (shown) => tableLines(shown.map(nodeRow))),
    ...(directives.length === 0 ? [] : wrapped(`Settings: ${directives.join(', ')}`, '  ')),
  ];
}

function nodeRow({ name, role, address, machine, site, slots, isDown }: NodeFacts): string[] {
  const ranges = slots.slice(0, RANGES_MAX).map((range) => [...new Set(range)].join('-'));
  const details = [
    ...(address.includes(machine) ? [] : [`machine ${machine}`]),
    ...(site === null ? [] : [`site ${site}`]),
    ...(ranges.length === 0 ? [] : [`slots ${ranges.join(' ')}${slots[RANGES_MAX] ? ' …' : ''}`]),
    ...(isDown ? ['down'] : []),
  ];
  return [name, role, address, details.join(', ')];
}

function listItem(sentence: string): readonly string[] {
  return wrapped(sentence, '  - ');
}

function findingLines({ severity, title, detail, fix }: Finding): readonly string[] {
  return [
    ...wrapped(`${severity}: ${title}`, '  '),
    ...wrapped(detail, '    '),
    ...(fix === '' ? [] : wrapped(`Fix: ${fix}`, '    ')),
  ];
}

function remedyLines(remedy: ExplainedRemedy, at: number): readonly string[] {
  const { title, cost, commands, isRecommended } = remedy;
  return [
    ...wrapped(`${title}${isRecommended ? ' (recommended)' : ''}. ${cost}`, `  ${at + 1}. `),
    ...commands.filter((line) => line !== title).map((line) => `       ${line}`),
  ];
}

function failureLines(failures: readonly Failure[]): readonly string[] {
  const rows = failures.map((one) => [
    one.title,
    downtimeOf(one),
    ...[one.lostWrites, one.writesAtRisk].map((count) => String(count ?? '–')),
  ]);
  return tableLines([['Failure', 'Writes fail for', 'Lost writes', 'At risk'], ...rows]);
}

function downtimeOf({ isSinglePoint, isSimulated, downtimeSeconds }: Failure): string {
  if (isSinglePoint) return 'until repaired';
  if (!isSimulated) return 'not simulated';
  return downtimeSeconds === null
    ? 'the whole test'
    : formatOutage(Math.round(downtimeSeconds * SECOND_US));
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
