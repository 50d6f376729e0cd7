import { describe, expect, test } from 'vitest';
import { planExperiment } from '../../../../../src/analysis/runs/experiments/Experiment.ts';
import { readSweep } from '../../../../../src/analysis/runs/experiments/factors/readSweep.ts';
import { runRows } from '../../../../../src/analysis/runs/experiments/runRows.ts';
import { withFactors } from '../../../../../src/model/formats/questions/factors.ts';
import type { MetricName } from '../../../../../src/model/formats/questions/metrics.ts';
import type { Factor, Question } from '../../../../../src/model/formats/questions/Question.ts';
import {
  answerJson,
  answerText,
  englishWords,
} from '../../../../../src/node/cli/try/answerText.ts';
import { describeAnswer } from '../../../../../src/text/sentences/manyRuns/describeAnswer.ts';
import { answered, questionOf } from '../../../../support/manyRuns.ts';

const LIGHT = 'clients 1; rate 2; reads 0';

function factor(setting: string, ...values: readonly (string | number)[]): Factor {
  return { setting, values: values.map(String) };
}

function sweep(
  factors: readonly Factor[],
  faults: readonly string[],
  metric: MetricName,
  own: Partial<Question> = {},
): Question {
  const cases = [{ name: '', faults, metrics: [metric] }];
  return withFactors(questionOf({ settings: LIGHT, cases, seeds: 10, ...own }), factors);
}

async function headlines(question: Question): Promise<readonly string[]> {
  return describeAnswer(englishWords(), await answered(question));
}

describe('experiments with a known answer', () => {
  test('the outage grows with the node timeout, and the size of the cluster hardly matters @costly', async () => {
    const factors = [factor('cluster-node-timeout', '5 s', 1_000, 2_000), factor('masters', 3, 4)];

    const [first, second, ...others] = await headlines(
      sweep(factors, ['0 kill A'], 'longestOutageS'),
    );

    // Detection takes between one and one and a half timeouts.
    expect(first).toMatch(/^Each second of node timeout adds about 1\.[1-5] s to the outage\.$/);
    expect(second).toBe(
      'The number of masters makes little difference to the outage in these runs, but so few seeds can miss an outcome that occurs in up to 26 % of runs.',
    );
    expect(others).toEqual([]);
  });

  test('a pause causes a failover only if it outlasts the node timeout of 2 s @costly', async () => {
    const length = factor('fault-length', 0.5, 1.5, 6);
    const question = sweep([length], ['0 pause A', '3 resume A'], 'unnecessaryFailovers');
    const experiment = await answered(question);

    expect(describeAnswer(englishWords(), experiment)).toEqual([
      'No run had an unnecessary failover while the fault length was 1.5 s or less. At 6 s, 10 of 10 runs did.',
    ]);
    expect(answerText(experiment)).not.toContain('for 3 s');
  });

  test('a second factor that changes nothing is no condition of the finding @costly', async () => {
    const factors = [
      factor('cluster-node-timeout', 1_000, 3_000),
      factor('slowlog-max-len', 128, 64),
    ];

    expect(await headlines(sweep(factors, ['0 kill A'], 'longestOutageS', { seeds: 8 }))).toEqual([
      expect.stringMatching(/^The outage grows with the node timeout, from/),
      'The value of slowlog-max-len changed nothing: each seed gave the same result at every value.',
    ]);
  });

  test('a crash loses the writes of one replication delay @costly', async () => {
    const delay = factor('replication-delay', 0, 300, 900);
    const own = { settings: 'rate 150; reads 0', seeds: 6 };

    const [headline = ''] = await headlines(sweep([delay], ['0 kill A'], 'lostWrites', own));

    // One of three shards gets 50 writes a second.
    const [, writes] =
      /^Each 100 ms of replication delay adds about ([\d.]+) to/.exec(headline) ?? [];
    expect(Number(writes)).toBeGreaterThan(4);
    expect(Number(writes)).toBeLessThan(6);
  });

  test('too few seeds give no finding, and writes at risk are not called safe @costly', async () => {
    const own = { settings: 'rate 30; reads 0', seeds: 2 };
    const faults = ['0 delay replication by 50 s', '1 cut A from all and clients'];

    expect(await headlines(sweep([factor('hz', 10, 20)], faults, 'lostWrites', own))).toEqual([
      'More seeds are needed to tell whether the value of hz changes the number of lost writes.',
      expect.stringContaining('Writes were still at risk at the end of 4 of 4 runs'),
    ]);
  });
});

describe('the data of an experiment', () => {
  test.each(['cluster', 'sentinel'])('in %s, the CSV has factors and phases', async (mode) => {
    const factors = [factor('latency', '2 ms', '0.5'), factor('server', 'redis-7.0', 'valkey-9.1')];
    const own = { settings: `mode ${mode}; ${LIGHT}`, seeds: 1 };
    const { many } = await answered(sweep(factors, ['0 kill A'], 'longestOutageS', own));

    const [header = [], ...rows] = runRows(many);

    expect(header.slice(0, 4)).toEqual(['choice', 'latency', 'server', 'case']);
    expect(rows.map((row) => row.slice(1, 3).join())).toEqual([
      '2,redis-7.0',
      '0.5,redis-7.0',
      '2,valkey-9.1',
      '0.5,valkey-9.1',
    ]);
    for (const row of rows) {
      const read = (name: string) => Number(row[header.indexOf(name)]);
      const phases = ['detectionS', 'agreementS', 'electionS', 'clientRecoveryS'].map(read);
      expect(phases.reduce((sum, one) => sum + one)).toBeCloseTo(read('longestOutageS'), 5);
      expect(read('detectionS')).toBeGreaterThan(1.9);
      expect(read('electionS')).toBeGreaterThan(0);
    }
    const points = readSweep(many, 0, 'longestOutageS')?.series[1]?.points ?? [];
    expect(points.map(({ choice }) => many.question.choices[choice])).toEqual([
      'latency 0.5; server valkey-9.1',
      'latency 2 ms; server valkey-9.1',
    ]);
  });

  test('the rate 0 removes the limit, and is not plotted to scale', async () => {
    const own = { settings: 'clients 1; mode replication', seeds: 1 };
    const { many } = await answered(
      sweep([factor('rate', 0, 30)], ['0 kill A/1'], 'lostWrites', own),
    );

    const [unlimited = 0, limited = 0] = [0, 1].map(
      (at) => many.played(at, 0)[0]?.metrics.okBefore,
    );

    expect(unlimited).toBeGreaterThan(20 * limited);
    expect(readSweep(many, 0, 'lostWrites')?.factors[0].isNumeric).toBe(false);
  });

  test('no output shows a password that is the value of a factor', async () => {
    const passwords = factor('masterauth', 'first-secret', '123456789');
    const experiment = await answered(
      sweep([passwords, factor('hz', 10)], ['0 kill A'], 'longestOutageS', { seeds: 1 }),
    );

    const outputs = [
      answerText(experiment),
      answerJson(experiment, true),
      runRows(experiment.many),
    ];

    expect(outputs.join()).not.toMatch(/first-secret|123456789/);
  });

  test.each([
    [[factor('masters', 3), factor('Masters', 4)], 'Both factors are masters'],
    [[factor('cluster-node-timeout', 2_000, '2 s')], 'repeats a value'],
    [[factor('hz', '10; masters 5')], 'must be one setting'],
    [[factor('hz', '10 # fast'), factor('masters', 4)], 'must be one setting'],
    [[factor('cluster-node-timeout', 2_000, 1e15)], 'cluster-node-timeout can be at most 86400000'],
    [[factor('repl-diskless-sync-delay', 2e9)], 'repl-diskless-sync-delay can be at most 86400'],
    [[factor('traffic', 'even'), factor('rate', 0)], 'Traffic needs a rate of at least 1'],
    [[factor('fault-length', 1)], 'end with a repair'],
    [[factor('replication-delay', '2 h')], 'must be from 0 to 60000 ms'],
  ])('%j is refused', (factors, cause) => {
    const planned = planExperiment(sweep(factors, ['0 kill A/1', '2 kill A'], 'longestOutageS'));

    expect(planned).toMatchObject({ ok: false, error: { text: expect.stringContaining(cause) } });
  });
});
