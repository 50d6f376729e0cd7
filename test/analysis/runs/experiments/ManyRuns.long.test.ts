import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { addStrings, translatorFor } from '../../../../src/text/i18n/translate.ts';
import { cleanRuns, valuesOf, type RecordedFile } from '../../../../tools/fidelity/Recorded.ts';
import { distributionOf } from '../../../../src/model/formats/questions/metrics.ts';
import {
  planExperiment,
  isAnswered,
  playExperiment,
} from '../../../../src/analysis/runs/experiments/Experiment.ts';
import { checkRequirements } from '../../../../src/analysis/runs/experiments/requirements.ts';
import { comparableRecordings } from '../../../../src/analysis/runs/experiments/comparableRecordings.ts';
import { RECORDED_OUTAGES } from '../../../../src/analysis/runs/experiments/recordedOutages.table.ts';
import { experimentRows, runRows } from '../../../../src/analysis/runs/experiments/runRows.ts';
import { builtInQuestion } from '../../../../src/analysis/runs/experiments/builtInQuestions.ts';
import type { Workers } from '../../../../src/analysis/runs/experiments/Workers.ts';
import { english } from '../../../../src/text/sentences/manyRuns/english.ts';
import { describeAnswer } from '../../../../src/text/sentences/manyRuns/describeAnswer.ts';
import { formatDistribution } from '../../../../src/text/sentences/manyRuns/describeQuestion.ts';
import {
  answered,
  caseOf,
  HERE,
  questionOf,
  DEFAULT_CLUSTER,
  valueOf,
} from '../../../support/manyRuns.ts';

function words() {
  addStrings('en', { runs: english });
  return translatorFor('en');
}

const STOPPED = { ok: false, error: { code: 'stopped', text: '' } } as const;

/** A worker pool that stops after it has measured the given number of run plans. */
function stoppedAfter(plans: number): Workers & { played: number } {
  const workers = {
    count: 3,
    played: 0,
    measure: (plan: Parameters<Workers['measure']>[0]) => {
      if (workers.played >= plans) return Promise.resolve(STOPPED);
      workers.played++;
      return HERE.measure(plan);
    },
  };
  return workers;
}

test('the two-site timeout question picks a value and gives a reason against each other value @costly', async () => {
  const question = builtInQuestion('timeout', DEFAULT_CLUSTER, []);

  const experiment = await answered({ ...question, cases: question.cases.slice(0, 2), seeds: 4 });

  expect(describeAnswer(words(), experiment)).toEqual([
    'cluster-node-timeout 5000 meets every requirement in 4 runs of each case.',
    expect.stringMatching(
      /^cluster-node-timeout 2000: a healthy master is replaced in [1-4] of 4 runs when the sites are partitioned for 3 s\.$/,
    ),
    expect.stringMatching(
      /^cluster-node-timeout 15000: .* more than 10 s in 4 of 4 runs when a master is killed \(median \d\d\.\d s\)\.$/,
    ),
  ]);
});

test.each([
  ['replicas', [1]],
  ['safety', [3]],
  ['sentinels', [2]],
  ['fsync', [1]],
] as const)(
  'the built-in question about %s has the expected answer @costly',
  async (topic, holding) => {
    const { many } = await answered({ ...builtInQuestion(topic, DEFAULT_CLUSTER, []), seeds: 1 });

    expect(checkRequirements(many).holding).toEqual(holding);
  },
);

test('a stopped experiment resumes where it was and gives the same metrics @costly', async () => {
  const own = { seeds: 3, choices: ['', 'hz 20'] };
  const experiment = valueOf(planExperiment(questionOf(own)));
  const rest = stoppedAfter(Infinity);

  expect(await playExperiment(experiment, stoppedAfter(4), () => {})).toBe(STOPPED.error);
  expect([experiment.many.done, isAnswered(experiment)]).toEqual([4, false]);
  expect(await playExperiment(experiment, rest, () => {})).toBeNull();
  expect([rest.played, isAnswered(experiment)]).toEqual([2, true]);
  expect(runRows(experiment.many)).toEqual(runRows((await answered(own)).many));
});

test('a requirement is met when exactly its percentage of runs satisfies it @costly', async () => {
  const { many } = await answered({ seeds: 4 });
  const third = many.values(0, 0, 'longestOutageS').toSorted((a, b) => a - b)[2] ?? 0;
  const requirements = [75, 76].map((percent) => ({
    metric: 'longestOutageS' as const,
    atMost: third,
    percent,
    case: null,
  }));

  const { judged } = checkRequirements((await answered({ seeds: 4, requirements })).many);

  expect(judged[0]).toMatchObject([
    { within: 3, holds: true },
    { within: 3, holds: false },
  ]);
});

test('a loss in one run of 200 is outside the percentile range but is still reported', () => {
  const spread = distributionOf(Array.from({ length: 200 }, (_, run) => (run === 7 ? 450 : 0)));

  expect(formatDistribution(words(), 'lostWrites', spread)).toEqual([
    '0',
    'up to 450, in 1 of 200 runs',
  ]);
  expect(distributionOf([3, Infinity, 1, 2, Infinity])).toMatchObject({
    low: 1,
    median: 3,
    high: Infinity,
  });
});

test('the worst fault sequence is found, minimized and tested with remedies @costly', async () => {
  const settings = 'mode replication; replicas 1; rate 40';
  const experiment = await answered({ settings, cases: [], worst: 2 });
  const { findings, cures = [], tried = 0 } = experiment.search ?? {};

  // The fault search covers ten single faults and sequences of two faults. Only faults on master A
  // lose writes.
  expect(tried).toBeGreaterThan(40);
  expect(findings?.[0]).toMatchObject({ middle: { metrics: { lossReason: 'emptyRestart' } } });
  expect(new Set(findings?.flatMap(({ row }) => row.map(({ who }) => who)))).toEqual(
    new Set(['A']),
  );
  expect(experimentRows(experiment)[1]?.slice(0, 3)).toEqual([
    findings?.[0]?.faults.join('; '),
    '',
    9,
  ]);
  expect(cures[0]).toMatchObject({ settings: 'appendonly yes' });
  expect(cures[0]?.lost.median).toBeLessThan((findings?.[0]?.lost.median ?? 0) / 4);
  expect(describeAnswer(words(), experiment)).toEqual([
    expect.stringMatching(
      /^Worst case found: .* A.* Median of 9 runs: \d+ writes lost, 0 at risk\.$/,
    ),
  ]);
});

test.each(Object.values(RECORDED_OUTAGES))(
  'the real runs of $file are those that were recorded',
  ({ file, ms }) => {
    const path = new URL(`../../../fidelity/recorded/${file}.json`, import.meta.url);
    const recorded = JSON.parse(readFileSync(path, 'utf8')) as RecordedFile;

    expect(ms).toEqual(valuesOf(cleanRuns(recorded), 'write_ok'));
  },
);

test.each([
  ['', '0 kill B', 'a_kill_3m1r_nt2000'],
  ['replicas 2; cluster-node-timeout 5000; sites 2', '0 kill A', 'b_kill_3m2r_nt5000'],
  ['mode sentinel; down-after-milliseconds 1000', '0 pause A', 'j_sentinel_stop_3s2r_da1000'],
  ['', '0 kill A/1', null],
  ['', '0 kill A, B', null],
  ['cluster-node-timeout 3000', '0 kill A', null],
  ['sites 2; site-latency 100', '0 kill A', null],
  ['min-replicas-to-write 1', '0 kill A', null],
])('real runs are shown beside "%s", %s only if their setup matches', (settings, fault, file) => {
  const [choice] = valueOf(planExperiment(questionOf({ settings, cases: [caseOf(fault)] }))).many
    .choices;
  const recorded = Object.values(RECORDED_OUTAGES).find((one) => one.file === file)?.ms ?? [];

  expect(choice && comparableRecordings(choice.setup, choice.cases[0] ?? [])).toEqual(
    recorded.map((ms) => ms / 1_000),
  );
});
