import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { escapeHidden } from '../../src/base/bidiIsolate.ts';
import type { DeploymentFacts } from '../../src/cli/check/CheckReport.ts';
import { deploymentFacts } from '../../src/cli/check/deploymentFacts.ts';
import { readSources } from '../../src/cli/check/readSources.ts';
import { Sources } from '../../src/cli/check/Sources.ts';
import { gather, NOTHING } from '../../src/formats/texts/gather.ts';
import { problemsOf } from '../../src/formats/texts/problemsOf.ts';
import type { Fact } from '../../src/formats/texts/TextReading.ts';
import { twinOf } from '../../src/formats/texts/twinOf.ts';
import { nodeEnglish } from '../../src/sentences/nodeEnglish.ts';
import { english as texts } from '../../src/sentences/texts/english.ts';
import {
  ANSWERS,
  countsOf,
  expectRefusal,
  expectReport,
  FOLDER,
  pathOf,
  QUICK_INPUTS,
  withoutFolder,
} from './deploymentCases.ts';

const INPUTS = Object.keys(ANSWERS).toSorted();
const t = nodeEnglish({ texts });

function factLine({ severity = 'note', code, subject = '-', file = '', line = 0 }: Fact): string {
  return `  ${severity} ${code} ${subject} ${file}:${line}`;
}

function twinLines({ mode, server, nodes }: DeploymentFacts): readonly string[] {
  const rows = nodes.map(({ label, role, machine }) => `    ${label}: ${role} on ${machine}`);
  return [`  ${mode} on ${server}`, ...rows];
}

/** Lists the deployments of an input with their nodes and problems, and checks the counts of the first. */
async function modelLines(input: string): Promise<readonly string[]> {
  const { right, run, refusal } = ANSWERS[input]!;
  const sources = new Sources();
  const { deployments, facts } = await readSources([pathOf(input)], undefined, sources, t);
  const all = [
    ...deployments.map(({ deployment: { name, at }, reading }) => ({
      name,
      gathered: gather(NOTHING, at.file, reading),
    })),
    ...(sources.texts.length > 0 ? [{ name: 'plain texts', gathered: sources.gathered }] : []),
  ].map(({ name, gathered }) => {
    const twin = twinOf(gathered);
    return { name, problems: problemsOf(gathered), twin: twin && deploymentFacts(twin) };
  });

  expect(refusal, right).toBeUndefined();
  if (run) expect(all[0]?.twin && countsOf(all[0].twin), right).toMatchObject(run);
  return [
    ...facts.map(factLine),
    ...all.flatMap(({ name, twin, problems }) => [
      `  ${name}`,
      ...[...(twin ? twinLines(twin) : []), ...problems.map(factLine)].map((line) => `  ${line}`),
    ]),
  ];
}

test('every input has an answer and a report', () => {
  const names = INPUTS.flatMap((input) => [input, `${input}.report`]);

  expect(new Set(readdirSync(FOLDER))).toEqual(new Set([...names, 'expected.json', 'models.txt']));
});

test('every input is read as its recorded deployments, without a simulation', async () => {
  const lines: string[] = [];
  for (const input of INPUTS) {
    const refused = (thrown: unknown) => [`  refused: ${expectRefusal(input, thrown)}`];
    lines.push(input, ...(await modelLines(input).catch(refused)), '');
  }

  const text = escapeHidden(withoutFolder(lines.join('\n')));
  await expect(text).toMatchFileSnapshot(join(FOLDER, 'models.txt'));
});

test.each(QUICK_INPUTS)('%s has the right answer and its recorded report', (input) =>
  expectReport(input),
);
