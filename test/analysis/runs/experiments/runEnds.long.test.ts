/** An experiment's run ends only when its writes are decided, and no recovery is its worst outcome. */
import { describe, expect, test } from 'vitest';
import { runRows } from '../../../../src/analysis/runs/experiments/runRows.ts';
import { csvOf } from '../../../../src/model/base/csv.ts';
import { withFactors } from '../../../../src/model/formats/questions/factors.ts';
import type { MetricName } from '../../../../src/model/formats/questions/metrics.ts';
import { answerJson, answerText, englishWords } from '../../../../src/node/cli/try/answerText.ts';
import { plotAsSvg } from '../../../../src/text/plot/plotAsSvg.ts';
import { describeAnswer } from '../../../../src/text/sentences/manyRuns/describeAnswer.ts';
import { applicationSetup } from '../../../support/ApplicationRun.ts';
import { answered, caseOf, questionOf } from '../../../support/manyRuns.ts';

const LIGHT = 'clients 1; rate 2; reads 0';
const FIVE =
  'mode sentinel; replicas 4; sentinels 5; quorum 3; down-after-milliseconds 5000; instances 2; rate 10; reads 0';
const MINORITY = '0 cut A, A/1, S1, S2, client 1 from all';

const measuring = (metric: MetricName, ...faults: string[]) => [
  { ...caseOf(...faults), metrics: [metric] },
];

describe('writes at risk', () => {
  test.each([
    [FIVE, [MINORITY, '40 heal']],
    [FIVE, [MINORITY, '40 kill A', '41 heal']],
    [`${FIVE}; failover-timeout 120000`, [MINORITY, '20 heal']],
  ])('with %s, a later PING does not change the loss of %j @costly', async (settings, faults) => {
    const cases = [caseOf(...faults), caseOf(...faults, '400 S3> PING')];

    const { many } = await answered({ settings, cases, seeds: 3 });

    expect(many.values(0, 0, 'lostWrites')).toEqual(many.values(0, 1, 'lostWrites'));
    expect(Math.min(...many.values(0, 0, 'lostWrites'))).toBeGreaterThan(80);
    expect(many.values(0, 0, 'writesAtRisk')).toEqual([0, 0, 0]);
  });

  test('a run does not wait for writes that only a repair can decide, and the answer reports them @costly', async () => {
    const experiment = await answered({ settings: FIVE, cases: measuring('lostWrites', MINORITY) });

    expect(experiment.many.played(0, 0)[0]?.metrics.endUs).toBeLessThan(70e6);
    expect(describeAnswer(englishWords(), experiment)[1]).toMatch(
      /^Writes were still at risk at the end of 1 of 1 runs/,
    );
  });
});

describe('runs without recovery', () => {
  const timeouts = [{ setting: 'cluster-node-timeout', values: ['1000', '2000', '3000'] }];
  const lostShard = (metric: MetricName) =>
    withFactors(
      questionOf({ settings: LIGHT, cases: measuring(metric, '0 kill A, A/1'), seeds: 2 }),
      timeouts,
    );

  test('a client with commandTimeout does not recover from a frozen master @costly', async () => {
    const source = `import Redis from 'ioredis';
      async function start() {
        const client = new Redis({ commandTimeout: 2000 });
        for (;;) { try { await client.set('k', 1); } catch {} await sleep(1000); }
      }`;
    const setup = applicationSetup(source, 'mode sentinel');

    const { many } = await answered({ setup, cases: [caseOf('0 pause A', '40 A/1> PING')] });

    expect(many.values(0, 0, 'longestOutageS')).toEqual([Infinity]);
  });

  test('every export says so if no run recovers, and none has a length for the outage @costly', async () => {
    const experiment = await answered(lostShard('longestOutageS'));
    const headline = 'The clients did not recover in any of the 6 runs.';
    const [names = [], ...rows] = csvOf(runRows(experiment.many))
      .replaceAll(/"[^"]*"/g, '')
      .trim()
      .split('\r\n')
      .map((line) => line.split(','));
    const { svg } = plotAsSvg(englishWords(), experiment);
    const json = JSON.parse(answerJson(experiment, true));

    expect(json.answer).toEqual([headline]);
    expect(json.choices[0].cases[0].longestOutageS).toMatchObject({ median: null, unrecovered: 2 });
    expect(answerText(experiment)).toContain(headline);
    expect(svg).toContain(`<title>${headline}</title>`);
    expect(svg).not.toContain('>0 s<');
    for (const row of rows) {
      expect(row[names.indexOf('longestOutageS')]).toBe('Infinity');
      expect(row.slice(names.indexOf('detectionS')).join('')).toBe('');
    }
  });

  test('if only some runs do not recover, the headline and the table count them @costly', async () => {
    const cases = [caseOf('0 kill A', '2..5 kill B')];
    const question = withFactors(questionOf({ settings: LIGHT, cases, seeds: 6 }), timeouts);

    const experiment = await answered(question);

    const counts = [0, 1, 2].map(
      (at) =>
        experiment.many.values(at, 0, 'longestOutageS').filter((one) => one === Infinity).length,
    );
    expect(describeAnswer(englishWords(), experiment).slice(0, 2)).toEqual([
      `The clients did not recover in ${counts.reduce((a, b) => a + b)} of 18 runs.`,
      `The runs without recovery range from ${counts[0]} of 6 with cluster-node-timeout 1000 to 6 of 6 with cluster-node-timeout 3000.`,
    ]);
    expect(answerText(experiment)).toContain(`(no recovery in ${counts[1]} of 6 runs)`);
  });

  test('a count that grows until the run is stopped gives no trend @costly', async () => {
    expect(describeAnswer(englishWords(), await answered(lostShard('failedCommands')))).toEqual([
      'The clients did not recover in any of the 6 runs.',
      'In those runs, the number of client errors covers only the time until the run was stopped.',
      expect.stringMatching(/^Client errors when .* \(median of 2 runs\)/),
    ]);
  });

  test('a comparison begins with the choices that do not recover, and a verdict mentions them', async () => {
    const question = { settings: LIGHT, choices: ['replicas 1', 'replicas 0'], seeds: 2 };
    const requirements = [
      { metric: 'unnecessaryFailovers', atMost: 0, percent: 100, case: null },
    ] as const;

    const compared = describeAnswer(englishWords(), await answered(question));
    const judged = describeAnswer(englishWords(), await answered({ ...question, requirements }));

    expect(compared[0]).toBe('The clients did not recover in 2 of 2 runs without replicas.');
    expect(judged.at(-1)).toBe(
      'When a master is killed, the clients did not recover in 2 of 2 runs without replicas.',
    );
  });
});
