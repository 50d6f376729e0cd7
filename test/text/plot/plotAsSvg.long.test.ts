import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Resvg } from '@resvg/resvg-js';
import { expect, test } from 'vitest';
import { bundlePackage } from '../../../scripts/build/bundleNode.mjs';
import { withFactors } from '../../../src/model/formats/questions/factors.ts';
import type { Factor, Question } from '../../../src/model/formats/questions/Question.ts';
import { englishWords } from '../../../src/node/cli/try/answerText.ts';
import { plotAsSvg } from '../../../src/text/plot/plotAsSvg.ts';
import { listSweeps, readPhases, readPlot } from '../../../src/text/plot/readPlot.ts';
import { folderOf } from '../../support/folderOf.ts';
import { answered, caseOf, questionOf } from '../../support/manyRuns.ts';

const t = englishWords();
const LIGHT = 'clients 1; rate 2; reads 0';

async function plotOf(factor: Factor, own: Partial<Question> = {}) {
  const question = withFactors(questionOf({ settings: LIGHT, seeds: 2, ...own }), [factor]);
  const experiment = await answered(question);
  const [sweep = expect.unreachable()] = listSweeps(experiment.many);
  const { series } = readPlot(t, question, sweep);
  const { svg } = plotAsSvg(t, experiment);
  return { points: series[0]?.points ?? [], phases: readPhases(t, sweep), svg };
}

test('an outage without recovery has its own row, and no phases', async () => {
  const { points, phases, svg } = await plotOf({ setting: 'replicas', values: ['1', '0'] });

  expect(points.map(({ summary }) => summary?.middle === Infinity)).toEqual([true, false]);
  expect(phases?.rows[0]).toEqual({ label: '0', seconds: [], note: t('runs.never') });
  expect(svg).toContain(`>${t('runs.never')}<`);
  expect(points[1]?.recorded.length).toBeGreaterThan(0);
  expect(svg).toContain(t('runs.plotRecorded'));
});

test('a metric that counts runs is plotted as their percentage', async () => {
  const { points, phases } = await plotOf(
    { setting: 'fault-length', values: ['0.5', '8'] },
    { cases: [{ ...caseOf('0 pause A', '3 resume A'), metrics: ['unnecessaryFailovers'] }] },
  );

  expect(points.map(({ summary }) => summary?.middle)).toEqual([0, 100]);
  expect(phases).toBeNull();
});

test('invalid runs are left out of the line, and a password is left out of the image', async () => {
  const { points, svg } = await plotOf(
    { setting: 'masterauth', values: ['hunter2', 'hunter3'] },
    { cases: [{ ...caseOf('0 resume A'), name: '<b> & co' }], seeds: 1 },
  );

  expect(points.map(({ isInvalid, summary }) => [isInvalid, summary])).toEqual([
    [true, null],
    [true, null],
  ]);
  expect(svg).toContain(t('runs.invalidPlain'));
  expect(svg).not.toMatch(/hunter|<b>/);
  expect(new Resvg(svg, { font: { loadSystemFonts: false } }).width).toBe(1_080);
});

test('try and merge save the same plot, and refuse what has none @costly', async () => {
  const question = { question: 1, settings: LIGHT, cases: [{ faults: ['0 kill A'] }], seeds: 1 };
  const factors = [{ setting: 'cluster-node-timeout', values: [1000, 2000] }];
  const cwd = folderOf({
    'plot.json': JSON.stringify({ ...question, factors }),
    'choices.json': JSON.stringify({ ...question, choices: ['', 'replicas 2'] }),
    'search.json': JSON.stringify({ ...question, cases: [], worst: 1 }),
  });
  const programs = await bundlePackage();
  const run = (name: string, line: string) =>
    spawnSync(process.execPath, [join(programs, `${name}.cjs`), ...line.split(' ')], {
      cwd,
      encoding: 'utf8',
    });
  const read = (name: string): string => readFileSync(join(cwd, name), 'utf8');

  expect(run('try', 'plot.json --workers 1 --svg try.svg').status).toBe(0);
  writeFileSync(join(cwd, 'shard.json'), run('try', 'plot.json --workers 1 --shard 1/1').stdout);
  expect(run('merge', 'shard.json --svg merge.svg').status).toBe(0);

  expect(read('try.svg')).toContain('Node timeout (cluster-node-timeout)');
  expect(read('merge.svg')).toBe(read('try.svg'));
  expect(run('try', 'choices.json --workers 1 --svg choices.svg').status).toBe(0);
  expect(read('choices.svg')).toMatch(/>unchanged<.*>2 replicas per master</s);
  expect(run('merge', 'shard.json --svg missing/plot.svg')).toMatchObject({
    status: 2,
    stdout: expect.stringContaining('outage'),
    stderr: expect.stringContaining('missing/plot.svg cannot be written'),
  });
  for (const line of ['search.json --svg no.svg', 'plot.json --shard 1/2 --svg no.svg'])
    expect(run('try', line)).toMatchObject({
      status: 2,
      stderr: expect.stringContaining('--svg needs'),
    });
  expect(existsSync(join(cwd, 'no.svg'))).toBe(false);
});
