import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { readText } from '../support/tidy/SourceFile.ts';

const workflow = (name: string) => parse(readText(`.github/workflows/${name}.yml`));
const stepsOf = (job: { steps: { uses?: string; run?: string }[] }) =>
  job.steps.map(({ uses, run }) => run ?? uses?.split('@')[0]);

test('the page is published only after every job of the tests has passed', () => {
  const { jobs } = workflow('pages');

  expect(jobs[jobs.publish.needs]).toEqual({ uses: './.github/workflows/test.yml' });
  // A status function in the condition would run the job after a failure too.
  expect(jobs.publish.if).not.toMatch(/always|cancelled|failure/);
});

test('the gate runs with micromamba, and fails if the newer servers were not installed', () => {
  expect(stepsOf(workflow('test').jobs.gate).slice(-2)).toEqual([
    'mamba-org/setup-micromamba',
    'bash .ci/run --no-skips',
  ]);
});

test('the nightly job installs every program, and fails if a test is skipped', () => {
  const { on, jobs } = workflow('nightly');

  expect(on.schedule).toHaveLength(1);
  expect(stepsOf(jobs.full).slice(-4)).toEqual([
    'mamba-org/setup-micromamba',
    'bash .ci/install --full',
    'npm ci',
    'npm run test:full -- --no-skips',
  ]);
});
