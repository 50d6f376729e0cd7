/** The evaluator of start-up scripts must print the same as the real bash, and must always end. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { emptyVolume, Files } from '../../../src/twin/shell/Files.ts';
import { Origins } from '../../../src/twin/shell/Origins.ts';
import { commonProgram } from '../../../src/twin/shell/programs.ts';
import { runScript } from '../../../src/twin/shell/runCommand.ts';
import { runNode } from '../../../src/twin/shell/runNode.ts';
import { Shell, type Machine } from '../../../src/twin/shell/Shell.ts';
import { hasUnknown, Unknowns } from '../../../src/twin/shell/Unknowns.ts';
import { readAsFiles } from '../../support/gatherTexts.ts';
import { SCRIPTS, UNSUPPORTED } from './scripts.ts';

const ENVIRONMENT = { HOSTNAME: 'cache-node-12', EMPTY: '' };
const ROOT = mkdtempSync(join(tmpdir(), 'slotscope-shell-'));
afterAll(() => rmSync(ROOT, { recursive: true }));

function evaluate(script: string): { output: string; unread: readonly string[] } {
  const [origins, unknowns] = [new Origins(), new Unknowns()];
  const storage = { written: new Map(), origins, unknowns, substitute: () => null };
  const unread: string[] = [];
  const machine: Machine = {
    files: new Files(emptyVolume('/'), storage),
    origins,
    unknowns,
    scripts: new Map(),
    run: runNode,
    programOf: commonProgram,
    ask: () => false,
    onUnread: (name) => void unread.push(name),
    asked: 0,
    steps: 0,
    isBlocked: false,
  };
  const shell = new Shell(machine, Object.entries(ENVIRONMENT), '/data', { file: 'sh', line: 1 });
  let output = '';
  runScript(shell, script, 'sh', { input: { text: '' }, write: (text) => void (output += text) });
  return { output, unread };
}

function runBash(script: string) {
  return spawnSync('bash', ['--norc', '-c', script], {
    cwd: mkdtempSync(join(ROOT, 'case-')),
    env: { ...ENVIRONMENT, PATH: process.env['PATH'], LC_ALL: 'C' },
    stdio: ['ignore', 'pipe', 'pipe'],
    encoding: 'utf8',
  });
}

describe.skipIf(runBash(':').error)('the output equals that of bash', () => {
  test.each(Object.entries(SCRIPTS))('%s', (_, script) => {
    const { stdout, stderr } = runBash(script);

    expect([stdout === '', stderr]).toEqual([false, '']);
    expect(evaluate(script)).toEqual({ output: stdout, unread: [] });
  });
});

test.each(UNSUPPORTED)('the output is marked as unknown: %s', (script) => {
  expect(hasUnknown(evaluate(script).output)).toBe(true);
});

test.each([
  'while true; do echo waiting; done',
  'until false; do :; done',
  'while [ 1 ]; do while [ 1 ]; do while [ 1 ]; do :; done; done; done',
  'while [[ 1 ]]; do while [[ 1 ]]; do while [[ 1 ]]; do x=1; done; done; done',
  'for ((i = 0; i < 1; )); do :; done',
  'until redis-cli ping; do sleep 1; done',
  'x=a; while [ 1 ]; do x=$x$x; done',
  'for i in {1..999999999}; do :; done',
  'for i in $(seq 1 999999999); do :; done',
])('an endless loop ends: %s', (script) => {
  const { output, unread } = evaluate(`${script}; echo end`);

  expect(output.endsWith('end\n') || unread.length > 0).toBe(true);
});

test.each([
  'f() { f; }; f',
  'f() { f; f; }; f',
  'f() { echo $(f); }; f',
  'x=\'eval "$x"\'; eval "$x"',
  'echo ". ./self.sh" > self.sh; . ./self.sh',
  'echo "sh self.sh" > self.sh; sh self.sh',
])('endless recursion ends, and the script is reported as not evaluated: %s', (script) => {
  expect(evaluate(script).unread).not.toEqual([]);
});

test('a container whose script never starts its server is not passed in silence', async () => {
  const command = JSON.stringify(['sh', '-c', 'f() { f; }; f; redis-server']);
  const { deployments, facts } = await readAsFiles({
    'compose.yml': `services:\n  cache: { image: redis, command: ${command} }\n`,
  });

  const all = [...facts, ...deployments.flatMap(({ plan }) => plan.problems)];
  expect(all).toContainEqual(
    expect.objectContaining({ code: expect.stringMatching(/^unknown/), severity: 'warning' }),
  );
});

test.each([
  'x=(a); while [ 1 ]; do x=("${x[@]}" "${x[@]}"); done; echo "${x[@]}"',
  'echo a > f; for i in {1..40}; do cat f f > g; cp g f; done; cat f',
])('a value that doubles in a loop becomes unknown: %s', (script) => {
  expect(hasUnknown(evaluate(script).output)).toBe(true);
});
