import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { STAGES } from '../../scripts/test/testPlan.mjs';
import { readText } from '../support/tidy/SourceFile.ts';

const workflow = (name: string) => parse(readText(`.github/workflows/${name}.yml`));
const stepsOf = (job: { steps: { uses?: string; run?: string }[] }) =>
  job.steps.map(({ uses, run }) => run ?? uses?.split('@')[0]);

test('the page is published only if the tests have passed, or the code is unchanged', () => {
  const { jobs } = workflow('pages');

  expect(jobs.test.uses).toBe('./.github/workflows/test.yml');
  expect(jobs.publish.needs).toEqual(['changes', 'test']);
  expect(jobs.publish.if).toContain(
    "!cancelled() && (needs.test.result == 'success' || needs.changes.outputs.code == 'same') &&",
  );
});

test.skipIf(process.platform === 'win32').each([
  ['code that has passed', 'HEAD~1', '', 'same'],
  ['code that has not passed', 'HEAD~2', '', 'changed'],
  ['a new fork', '', 'HEAD~1', 'same'],
  ['no successful run', '', '', 'changed'],
])('a course upload after %s', (_history, passed, forkedAt, code) => {
  const cwd = mkdtempSync(join(tmpdir(), 'slotscope-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const script = `git init -q; mkdir course
    for file in first.ts second.ts course/lesson.json; do
      touch $file; git add .; git -c user.name=a -c user.email=a@example.com commit -qm $file
    done
    gh() { echo ${passed}; }
    ${workflow('pages').jobs.changes.steps[1].run}
    cat output`;
  const env = { PATH: process.env['PATH'], FORKED_AT: forkedAt, GITHUB_OUTPUT: 'output' };

  expect(String(execFileSync('bash', ['-ec', script], { cwd, env, stdio: 'pipe' }))).toBe(
    `code=${code}\n`,
  );
});

test('the gate runs with micromamba, and fails if the newer servers were not installed', () => {
  expect(stepsOf(workflow('test').jobs.gate).slice(-2)).toEqual([
    'mamba-org/setup-micromamba',
    'bash .ci/run --no-skips',
  ]);
});

test('a pull request also runs the costly tests, which the gate leaves out', () => {
  expect(stepsOf(workflow('test').jobs.costly).at(-1)).toBe('npm test -- --costly --no-skips');
});

test('the nightly job installs every program, and fails if a test is skipped', () => {
  const { on, jobs } = workflow('nightly');

  expect(on.schedule).toHaveLength(1);
  expect(stepsOf(jobs.full).slice(-4)).toEqual([
    'mamba-org/setup-micromamba',
    'bash .ci/install --full',
    'npm ci',
    'npm run test:full -- --no-skips ${{ matrix.stage }}',
  ]);
});

test('the nightly jobs check every sample of every stage', () => {
  const { env, strategy } = workflow('nightly').jobs.full;

  expect(env).toEqual({ SLOTSCOPE_SWEEP: '1' });
  expect(strategy.matrix.stage.toSorted()).toEqual(STAGES.toSorted());
  expect(strategy['fail-fast']).toBe(false);
});
