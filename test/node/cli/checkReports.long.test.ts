import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { escapeHidden } from '../../../src/model/base/bidiIsolate.ts';
import type { DeploymentFacts } from '../../../src/node/cli/check/CheckReport.ts';
import { deploymentFacts } from '../../../src/node/cli/check/deploymentFacts.ts';
import { readSources } from '../../../src/node/cli/check/readSources.ts';
import { Sources } from '../../../src/analysis/twin/check/Sources.ts';
import { NOTHING, withPlan } from '../../../src/analysis/twin/texts/gather.ts';
import { problemsOf } from '../../../src/analysis/twin/texts/problemsOf.ts';
import type { Fact } from '../../../src/analysis/twin/texts/TextReading.ts';
import { twinOf } from '../../../src/analysis/twin/plan/twinOf.ts';
import { nodeEnglish } from '../../../src/text/sentences/nodeEnglish.ts';
import { english as texts } from '../../../src/text/sentences/texts/english.ts';
import {
  ANSWERS,
  FOLDER,
  pathOf,
  QUICK_INPUTS,
  refusalOf,
  reportOf,
  twinFaults,
  withoutFolder,
  type Outcome,
} from './deploymentCases.ts';

const INPUTS = Object.keys(ANSWERS).toSorted();
const t = nodeEnglish({ texts });

function factLine({ severity, code, subject = '-', file = '', line = 0 }: Fact): string {
  return `  ${severity ?? 'note'} ${code} ${subject} ${file}:${line}`;
}

function twinLines({ mode, server, nodes }: DeploymentFacts): readonly string[] {
  const rows = nodes.map(({ label, role, machine }) => `    ${label}: ${role} on ${machine}`);
  return [`  ${mode} on ${server}`, ...rows];
}

/** Lists the deployments of an input with their nodes and problems. */
async function modelOf(input: string): Promise<Outcome> {
  const sources = new Sources();
  const { deployments, facts } = await readSources([pathOf(input)], undefined, sources, t);
  const all = [
    ...deployments.map(({ deployment: { name }, plan }) => ({
      name,
      gathered: withPlan(NOTHING, plan),
    })),
    ...(sources.texts.length > 0 ? [{ name: 'plain texts', gathered: sources.gathered }] : []),
  ].map(({ name, gathered }) => {
    const twin = twinOf(gathered);
    return { name, problems: problemsOf(gathered), twin: twin && deploymentFacts(twin) };
  });
  const lines = [
    ...facts.map(factLine),
    ...all.flatMap(({ name, twin, problems }) => [
      `  ${name}`,
      ...[...(twin ? twinLines(twin) : []), ...problems.map(factLine)].map((line) => `  ${line}`),
    ]),
  ];
  return { text: lines.join('\n'), faults: twinFaults(ANSWERS[input]!, all[0]?.twin ?? null) };
}

test('every input has an answer and a report', () => {
  const names = INPUTS.flatMap((input) => [input, `${input}.report`]);

  expect(new Set(readdirSync(FOLDER))).toEqual(new Set([...names, 'expected.json', 'models.txt']));
});

test('every input is read as its recorded deployments, without a simulation @costly', async () => {
  const models: string[] = [];
  for (const input of INPUTS) {
    const { text, faults } = await modelOf(input).catch((thrown) => refusalOf(input, thrown));
    expect({ input, faults }).toEqual({ input, faults: [] });
    models.push(`${input}\n${escapeHidden(withoutFolder(text))}\n`);
  }

  await expect(models.join('\n')).toMatchFileSnapshot(join(FOLDER, 'models.txt'));
});

test.each(QUICK_INPUTS)('%s has the right answer and its recorded report', async (input) => {
  const { text, faults } = await reportOf(input);

  expect(faults).toEqual([]);
  await expect(text).toMatchFileSnapshot(join(FOLDER, `${input}.report`));
});
