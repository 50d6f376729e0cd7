/**
 * Each input in `deployments/` has its complete report beside it, and its right answer in
 * `expected.json`. `npx vitest run test/cli/check --update` rewrites the reports, but not the answers.
 */
import { readFileSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { expect } from 'vitest';
import { escapeHidden } from '../../src/base/bidiIsolate.ts';
import type { CheckReport, DeploymentFacts, Finding } from '../../src/cli/check/CheckReport.ts';
import { InputError } from '../../src/cli/check/InputError.ts';
import { reportText } from '../../src/cli/check/reportText.ts';
import { runCheck } from '../../src/cli/check/runCheck.ts';

interface Answer {
  /** The right answer in words. */
  readonly right: string;
  /** The counts of the first deployment's twin. */
  readonly run?: Partial<ReturnType<typeof countsOf>>;
  readonly exit?: number;
  /** A pattern that the findings must match, and one that the errors must not match. */
  readonly finding?: string;
  readonly noFinding?: string;
  /** A pattern that the output must match, and one that it must not match. */
  readonly says?: string;
  readonly never?: string;
  /** The pattern of a refusal that is required, or of one that is also right. */
  readonly refusal?: string;
  readonly orRefusal?: string;
}

export const FOLDER = join(import.meta.dirname, 'deployments');
export const ANSWERS: Readonly<Record<string, Answer>> = JSON.parse(
  readFileSync(join(FOLDER, 'expected.json'), 'utf8'),
);
/** The quick suite simulates these inputs, and the slow suite all others. */
export const QUICK_INPUTS = [
  'compose-dotenv',
  'fix-names-helm-key.yaml',
  'replica-beside-master',
  'sentinel-conf-read-only.yaml',
];

const PREFIX = `${relative('.', FOLDER).replaceAll(sep, '/')}/`;

export function pathOf(input: string): string {
  return PREFIX + input;
}

export function withoutFolder(text: string): string {
  return text.replaceAll(PREFIX, '');
}

export function countsOf({ mode, nodes }: DeploymentFacts) {
  const sentinels = nodes.filter(({ role }) => role === 'sentinel').length;
  const machines = new Set(nodes.map(({ machine }) => machine)).size;
  return { cluster: mode === 'cluster', servers: nodes.length - sentinels, sentinels, machines };
}

/** Returns the message of a refusal, after checking that the input may be refused with it. */
export function expectRefusal(input: string, thrown: unknown): string {
  const { refusal, orRefusal } = ANSWERS[input]!;
  const pattern = refusal ?? orRefusal;
  if (!(thrown instanceof InputError) || pattern === undefined) throw thrown;
  expect(thrown.message.replaceAll(pathOf(input), '')).toMatch(new RegExp(pattern, 'i'));
  return thrown.message;
}

export async function expectReport(input: string): Promise<void> {
  const text = await runCheck([pathOf(input)], {}).then(
    (report) => expectAnswer(ANSWERS[input]!, report),
    (thrown: unknown) => `${expectRefusal(input, thrown)}\n\nExit code 2\n`,
  );
  await expect(withoutFolder(text)).toMatchFileSnapshot(join(FOLDER, `${input}.report`));
}

/** Returns the verbose report without its links, which change with every version of the engine. */
function expectAnswer(answer: Answer, report: CheckReport): string {
  const { right, run, finding, noFinding, says, never, refusal } = answer;
  const deployments = report.deployments.map((one) => ({ ...one, link: null }));
  const bare = { ...report, deployment: deployments[0] ?? null, deployments, link: null };
  const errors = report.findings.filter(({ severity }) => severity === 'error');
  const exit = Number(errors.length > 0);
  const text = reportText(bare, true);
  // The command escapes hidden characters when it prints JSON.
  const output = escapeHidden(JSON.stringify(bare, null, 2));

  expect(refusal, right).toBeUndefined();
  expect(exit, right).toBe(answer.exit ?? exit);
  if (run) expect(report.deployment && countsOf(report.deployment), right).toMatchObject(run);
  if (finding) expect(wordsOf(report.findings), right).toMatch(new RegExp(finding, 'i'));
  if (noFinding) expect(wordsOf(errors), right).not.toMatch(new RegExp(noFinding, 'i'));
  if (says) expect(output, right).toMatch(new RegExp(says, 'i'));
  if (never) expect(output + text, right).not.toMatch(new RegExp(never, 'i'));
  return `${text}\n\nExit code ${exit}\n`;
}

function wordsOf(findings: readonly Finding[]): string {
  return findings.flatMap(({ title, detail, fix }) => [title, detail, fix]).join('\n');
}
