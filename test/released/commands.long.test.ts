/**
 * The bundled commands still merge the shard files of release 21bfdf26, and `check --json` still
 * has the fields, findings and exit codes of that release. `try` gives the results of later releases.
 */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { bundlePackage } from '../../scripts/build/bundleNode.mjs';
import { readKept } from './keptRuns.ts';

interface Outcome {
  readonly exitCode: number | null;
  readonly output: Readonly<Record<string, unknown>>;
}

/** The package has to be bundled again if the sources have changed. */
const BUNDLE_TIMEOUT_MS = 180_000;

/** `slotscope try` reports its progress on standard error. */
const PROGRESS_LINE = /^(?:Starting the experiment:|\[\d+ s\]) .*\n/gm;

let programs = '';
beforeAll(async () => void (programs = await bundlePackage()), BUNDLE_TIMEOUT_MS);

const OLDER_NAMES = {
  outage: 'longestOutageS',
  replaced: 'unnecessaryFailovers',
  lost: 'lostWrites',
  atRisk: 'writesAtRisk',
  unwritten: 'failedOrBlockedWrites',
  latency: 'p99LatencyBeforeMs',
  slowest: 'p99LatencyWorstMs',
  errors: 'failedCommands',
  moving: 'migrationTimeS',
} as Readonly<Record<string, string>>;

/** Applies the changelog's upgrade step: a result has each metric only under its current name. */
function withOneName(key: string, value: unknown): unknown {
  const current = (name: string): string => OLDER_NAMES[name] ?? name;
  if (key === 'must')
    return (value as { figure: string }[]).map(({ figure, ...rest }) => ({
      ...rest,
      metric: current(figure),
    }));
  if (key !== 'cases') return value;
  return (value as object[]).map((one) =>
    Object.fromEntries(Object.entries(one).map(([name, field]) => [current(name), field])),
  );
}

/** Runs a recorded command again, in the folder that has its input files. */
function repeat(
  folder: string,
  name: string,
  ...flags: string[]
): { released: Outcome; now: Outcome } {
  const { command, ...released } = JSON.parse(readKept(`${folder}/${name}.json`), withOneName);
  const [word, ...args] = String(command).split(' ');
  const cwd = join(import.meta.dirname, folder);
  const program = [join(programs, `${word}.cjs`), ...args, ...flags];
  const { status, stdout, stderr } = spawnSync(process.execPath, program, {
    cwd,
    encoding: 'utf8',
  });
  expect(stderr.replaceAll(PROGRESS_LINE, '')).toBe('');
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

/** The ID and severity of each finding. Its title, detail and fix are prose, which may be reworded. */
function findingsOf({ output }: Outcome): readonly Readonly<Record<string, string>>[] {
  return (output['findings'] as readonly Record<string, string>[]).map((finding) =>
    Object.fromEntries(
      Object.entries(finding).filter(([key]) => key === 'id' || key === 'severity'),
    ),
  );
}

test.each(['21bfdf26', '59d4e79bb'])(
  'shards of %s are merged into the recorded result',
  (release) => {
    const { released, now } = repeat(`${release}/shards`, 'merged');

    expect(now).toMatchObject(released);
  },
);

test('the shards of 59d4e79bb belong to the question from which they were made', () => {
  const { released, now } = repeat('59d4e79bb/shards', 'merged', '--question', 'question.json');

  expect(now).toMatchObject(released);
});

test.each(['cluster', 'failedMaster', 'log'])(
  'check --json keeps its fields, findings and exit code: %s',
  (name) => {
    const { released, now } = repeat('21bfdf26/check', name);

    const fields = new Set(fieldsOf(now.output));
    expect(fieldsOf(released.output).filter((field) => !fields.has(field))).toEqual([]);
    expect(now.exitCode).toBe(released.exitCode);
    expect(findingsOf(now)).toMatchObject(findingsOf(released));
  },
);

/** The answer is prose, which may be reworded. */
const CHANGING = { answer: expect.any(Array), engineVersion: expect.any(Number) };

test('try --csv gives the recorded values for a question with factors', () => {
  const file = join(import.meta.dirname, 'ae07a300e/questions/factors.json');
  const args = [join(programs, 'try.cjs'), file, '--workers', '1', '--csv'];
  const rowsOf = (csv: string): object[] => {
    const [names = [], ...rows] = csv
      .trim()
      .split(/\r?\n/)
      .map((line) => line.split(','));
    return rows.map((cells) => Object.fromEntries(names.map((name, at) => [name, cells[at]])));
  };

  const { stdout } = spawnSync(process.execPath, args, { encoding: 'utf8' });

  expect(rowsOf(stdout)).toMatchObject(rowsOf(readKept('ae07a300e/try/factors.csv')));
});

/**
 * Since engine version 8, an application finds its master as the other clients do, so its requests have
 * other times. Since version 9, a command without a key goes to a random master, and `sale-wait` uses a pipeline.
 * Since version 12, the outages of different instances of the clients are not joined.
 * These are the figures that differ for each choice of settings. Each question has one run.
 */
const MEASURED_SINCE = {
  'effdfecd8/traffic': [{ longestOutageS: 5.09841 }, { longestOutageS: 5.09822 }],
  'effdfecd8/application': [
    { longestOutageS: 3.045544, p99LatencyBeforeMs: 1.344 },
    {
      longestOutageS: 3.047348,
      p99LatencyWorstMs: 1.472,
      failedRequests: 16,
    },
  ],
  'effdfecd8/program': [
    {
      longestOutageS: 3.849293,
      lostWrites: 15,
      failedOrBlockedWrites: 26,
      p99LatencyBeforeMs: 1.216,
      p99LatencyWorstMs: 1.472,
      failedCommands: 26,
      violations: 3,
      failedRequests: 28,
    },
  ],
  '2683ac6fd/program': [
    {
      longestOutageS: 4.143969,
      failedOrBlockedWrites: 10,
      p99LatencyBeforeMs: 1.344,
      p99LatencyWorstMs: 1.728,
      failedCommands: 10,
      failedRequests: 5,
    },
  ],
};

test.each(Object.entries(MEASURED_SINCE))(
  'try --json keeps its fields and verdicts: %s',
  (path, changes) => {
    const [release, name = ''] = path.split('/');
    const { released, now } = repeat(`${release}/try`, name);
    const choices = released.output['choices'] as { cases: Record<string, object>[] }[];
    for (const [index, figures] of changes.entries())
      for (const [metric, value] of Object.entries(figures))
        for (const statistic of ['least', 'low', 'median', 'high', 'most'])
          Object.assign(choices[index]?.cases[0]?.[metric] ?? {}, { [statistic]: value });

    expect(now).toMatchObject({ ...released, output: { ...released.output, ...CHANGING } });
  },
);
