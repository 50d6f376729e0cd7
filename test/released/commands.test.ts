/**
 * The bundled commands still merge the shard files of release 21bfdf26, and still print what
 * `check --json` printed in that release.
 */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { bundlePackage } from '../../scripts/bundleNode.mjs';
import { readKept } from './keptRuns.ts';

interface Outcome {
  readonly exitCode: number | null;
  readonly output: Readonly<Record<string, unknown>>;
}

const RELEASE = '21bfdf26';
/** The package has to be bundled again if the sources have changed. */
const BUNDLE_TIMEOUT_MS = 180_000;

let programs = '';
beforeAll(async () => void (programs = await bundlePackage()), BUNDLE_TIMEOUT_MS);

/** Runs a recorded command again, in the folder that has its input files. */
function repeat(folder: string, name: string): { released: Outcome; now: Outcome } {
  const { command, ...released } = JSON.parse(readKept(`${RELEASE}/${folder}/${name}.json`));
  const [word, ...args] = String(command).split(' ');
  const cwd = join(import.meta.dirname, RELEASE, folder);
  const program = [join(programs, `${word}.cjs`), ...args];
  const { status, stdout, stderr } = spawnSync(process.execPath, program, {
    cwd,
    encoding: 'utf8',
  });
  expect(stderr).toBe('');
  return { released, now: { exitCode: status, output: JSON.parse(stdout) } };
}

/** The path and type of every value, such as `.findings[].title: string`. */
function fieldsOf(value: unknown, path = ''): readonly string[] {
  if (value === null) return [`${path}: null`];
  if (Array.isArray(value))
    return [`${path}: array`, ...value.flatMap((item) => fieldsOf(item, `${path}[]`))];
  const entries = typeof value === 'object' ? Object.entries(value) : [];
  const inner = entries.flatMap(([key, item]) => fieldsOf(item, `${path}.${key}`));
  return [`${path}: ${typeof value}`, ...inner];
}

const SECONDS = /([\d.]+) s\b/g;

/** The released fields of the findings, without the durations, which that release gave only in whole seconds. */
function findingsOf({ output }: Outcome): { text: string; seconds: readonly number[] } {
  // That release also named a failed node by its letter in the twin, and gave no source.
  const findings = (output['findings'] as readonly Record<string, string>[]).map((one) => {
    const address = /([\d.]+:\d+)\)? is marked as failing/.exec(one['title'] ?? '')?.[1];
    const { severity, title, detail, fix } = one;
    return address === undefined ? { severity, title, detail, fix } : [address, severity, fix];
  });
  const text = JSON.stringify(findings);
  const seconds = [...text.matchAll(SECONDS)].map(([, number]) => Number(number));
  return { text: text.replaceAll(SECONDS, 'N s'), seconds };
}

test('shard files are merged into the recorded result', () => {
  const { released, now } = repeat('shards', 'merged');

  expect(now).toMatchObject(released);
});

test.each(['cluster', 'failedMaster', 'log'])(
  'check --json keeps its fields, findings and exit code: %s',
  (name) => {
    const { released, now } = repeat('check', name);

    const fields = new Set(fieldsOf(now.output));
    expect(fieldsOf(released.output).filter((field) => !fields.has(field))).toEqual([]);
    expect(now.exitCode).toBe(released.exitCode);
    const [before, after] = [findingsOf(released), findingsOf(now)];
    expect(after.text).toBe(before.text);
    for (const [at, seconds] of after.seconds.entries())
      expect(Math.abs(seconds - (before.seconds[at] ?? NaN))).toBeLessThan(1);
  },
);
