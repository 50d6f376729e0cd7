import { expect, test } from 'vitest';
import { defaultCase } from '../../../../../src/analysis/runs/experiments/defaultCases.ts';
import {
  listOfferedFactors,
  withFirstCase,
  withOfferedFactor,
} from '../../../../../src/analysis/runs/experiments/factors/offeredFactors.ts';
import { plotOfRun } from '../../../../../src/analysis/runs/experiments/factors/plotOfRun.ts';
import { withMeasure } from '../../../../../src/analysis/runs/experiments/factors/withMeasure.ts';
import { deployedBy } from '../../../../../src/analysis/runs/experiments/builtInQuestions.ts';
import { isLight } from '../../../../../src/analysis/runs/experiments/lightWorkload.ts';
import { readChoices } from '../../../../../src/analysis/runs/experiments/planRuns.ts';
import {
  durationUsIn,
  listRecurringCases,
  WITHOUT_FAULT,
} from '../../../../../src/analysis/runs/experiments/timedCases.ts';
import { factorsOf } from '../../../../../src/model/formats/questions/factors.ts';
import { METRIC_NAMES } from '../../../../../src/model/formats/questions/metrics.ts';
import { DEFAULT_CLUSTER, valueOf } from '../../../../support/manyRuns.ts';

const plotOf = (settings: string) =>
  plotOfRun({ setup: deployedBy({ setup: DEFAULT_CLUSTER, settings }), inputs: [] });
const [MACHINES = WITHOUT_FAULT] = listRecurringCases(DEFAULT_CLUSTER);

test('random failures bring a day, the availability and a light workload, and take them away again', () => {
  const random = withFirstCase(withMeasure(plotOf(''), 'lostWrites').question, MACHINES);
  const varied = withOfferedFactor(random, 0, 'failure-interval');
  const back = withFirstCase(varied, defaultCase('kill', DEFAULT_CLUSTER));

  expect(durationUsIn(random)).toBe(86_400e6);
  expect(random.cases[0]?.metrics).toEqual(['availabilityPercent']);
  expect(isLight(deployedBy(random))).toBe(true);
  expect(
    valueOf(readChoices(varied)).map(({ cases }) => cases[0]?.[0]?.recurring?.everyUs),
  ).toEqual([3_600e6, 21_600e6, 86_400e6]);
  expect(durationUsIn(back)).toBeNull();
  expect(back.cases[0]?.metrics).toEqual(['longestOutageS']);
  expect(factorsOf(back)[0]?.setting).toBe('cluster-node-timeout');
});

test.each(['', 'mode sentinel', 'mode replication', 'replicas 0', 'sites 3'])(
  'every metric and every offered factor gives a valid question for "%s" @costly',
  (settings) => {
    const plot = plotOf(settings);
    const cases = [WITHOUT_FAULT, ...listRecurringCases(plot.setup)];
    for (const question of [plot, ...cases.map((one) => withFirstCase(plot, one))]) {
      const edited = [
        ...METRIC_NAMES.map((metric) => withMeasure(question, metric).question),
        ...listOfferedFactors(question).map(({ setting }) =>
          withOfferedFactor(question, 0, setting),
        ),
      ];
      for (const one of edited) valueOf(readChoices(one));
      expect(edited.length).toBeGreaterThan(METRIC_NAMES.length);
    }
  },
);
