/** Compares the simulated shell with bash. One bash process runs a whole batch, each script in a subshell and a folder of its own. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ENVIRONMENT, evaluateScript } from './evaluateScript.ts';

export interface Comparison {
  /** The number of scripts whose output is not unknown. */
  readonly known: number;
  readonly differences: readonly { script: string; output: string; bash: string }[];
}

const DRIVER = String.raw`for job; do IFS= read -rd '' text < $job.sh; (cd $job || exit; set --; eval "$text"); printf '\0'; done`;

export function compareWithBash(scripts: readonly string[]): Comparison {
  const known = scripts
    .map((script) => ({ script, ...evaluateScript(script) }))
    .filter(({ isKnown }) => isKnown);
  const outputs = runBash(known.map(({ script }) => script));
  const differences = known
    .map(({ script, output }, at) => ({ script, output, bash: outputs[at] ?? '' }))
    .filter(({ output, bash }) => output !== bash);
  return { known: known.length, differences };
}

function runBash(scripts: readonly string[]): readonly string[] {
  const folder = mkdtempSync(join(tmpdir(), 'slotscope-shell-'));
  try {
    for (const [at, script] of scripts.entries()) {
      mkdirSync(join(folder, String(at)));
      writeFileSync(join(folder, `${at}.sh`), script);
    }
    const names = scripts.map((_, at) => String(at));
    const { stdout, error } = spawnSync('bash', ['--norc', '-c', DRIVER, 'bash', ...names], {
      cwd: folder,
      env: { ...ENVIRONMENT, PATH: process.env['PATH'], LC_ALL: 'C' },
      stdio: ['ignore', 'pipe', 'ignore'],
      encoding: 'utf8',
      timeout: 120_000,
    });
    if (error) throw error;
    return stdout.split('\0');
  } finally {
    rmSync(folder, { recursive: true });
  }
}
