/** Compares a terminal with the real bash, and with copies of itself. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { hashState } from '../../src/base/stateCopy.ts';
import { generateScript } from '../../tools/shell/generateScript.ts';
import { FIXTURE, SCRIPTS } from './scripts.table.ts';
import { TestMachine } from './TestMachine.ts';

const HAS_GNU_TOOLS = process.platform === 'linux' && !spawnSync('bash', ['-c', ':']).error;

/** The pipe makes the programs print as they do for the real bash, which has no terminal here. */
function wholeText(script: string) {
  return `${FIXTURE}\n{ ${script}\necho "status $?"; } 2>&1 < /dev/null | cat`;
}

function runInBash(text: string) {
  const cwd = mkdtempSync(join(tmpdir(), 'slotscope-terminal-'));
  try {
    const env = { PATH: process.env['PATH'], HOME: cwd, LC_ALL: 'C.UTF-8' };
    const { stdout } = spawnSync('bash', ['--norc', '-c', text], {
      cwd,
      env,
      encoding: 'utf8',
      timeout: 30_000,
    });
    return stdout.replaceAll(/^bash: line \d+:/gm, 'bash:').replaceAll(/[‘’]/g, "'");
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

test.skipIf(!HAS_GNU_TOOLS).each(SCRIPTS)('the output equals that of bash: %s', (script) => {
  expect(new TestMachine().type(wholeText(script), 10)).toBe(runInBash(wholeText(script)));
});

test.each([
  ...SCRIPTS.filter((script) => !script.includes('100000')),
  ...Array.from({ length: 30 }, (_, seed) => generateScript(seed)),
  'for i in 1 2 3; do echo $RANDOM $SECONDS $$; demo-cli; sleep 1; done; demo-server | tee o & sleep 1; pkill demo; wait',
])('copying the state before every run of the scheduler changes nothing, case %#', (script) => {
  const straight = new TestMachine();
  const copied = new TestMachine();
  copied.beforeRun = () => copied.restore();

  expect(copied.type(wholeText(script), 10)).toBe(straight.type(wholeText(script), 10));
  expect(hashState(copied.state)).toBe(hashState(straight.state));
});
