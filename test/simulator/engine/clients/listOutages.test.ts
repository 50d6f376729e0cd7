import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Outage } from '../../../../src/model/protocol/Availability.ts';
import { isOutageOf, unionOfClients } from '../../../../src/model/protocol/failover/outages.ts';
import type { OutagePeriod } from '../../../../src/simulator/engine/clients/AvailabilityState.ts';
import { listOutages } from '../../../../src/simulator/engine/clients/listOutages.ts';

const STEP_US = 2_000_000;
const STEPS = 12;
const INSTANCES = [0, 1, 2];

/** For each step of time, whether each instance fails in it. */
const FAILURES = fc.array(fc.array(fc.boolean(), { minLength: 3, maxLength: 3 }), {
  minLength: STEPS,
  maxLength: STEPS,
});

function periodsOf(failures: readonly (readonly boolean[])[]): readonly OutagePeriod[] {
  return failures.flatMap((fails, step) => {
    const view = { reason: 'unreachable', node: 0 } as const;
    const times = { fromUs: step * STEP_US, toUs: (step + 1) * STEP_US };
    const views = fails.map((one) => (one ? view : null));
    return fails.includes(true) ? { shard: 0, error: '', ...view, ...times, views } : [];
  });
}

/** The first step and the step after the last, for each series of failing steps. */
function seriesIn(fails: readonly boolean[]): readonly (readonly number[])[] {
  const series = fails.map(Number).join('').matchAll(/1+/g);
  return Array.from(series, ({ index, 0: { length } }) => [index, index + length]);
}

function stepsOf(outages: readonly Outage[]): readonly (readonly number[])[] {
  return outages.map(({ fromUs, toUs }) => [fromUs / STEP_US, toUs / STEP_US]);
}

test('the outages of each instance are its own series of failures, and their union is that of all', async () => {
  await fc.assert(
    fc.property(FAILURES, (failures) => {
      const outages = listOutages(periodsOf(failures), STEPS * STEP_US, INSTANCES.length);

      for (const instance of INSTANCES)
        expect(stepsOf(outages.filter((one) => isOutageOf(instance, one)))).toEqual(
          seriesIn(failures.map((fails) => fails[instance] === true)),
        );
      expect(stepsOf(unionOfClients(outages))).toEqual(
        seriesIn(failures.map((fails) => fails.includes(true))),
      );
    }),
  );
});

test.each([
  [4_050_000, [undefined]],
  [6_000_000, [[1], [0]]],
])(
  'after an outage of 4 s, an instance that recovers at %i µs has the outages of %j',
  (toUs, owners) => {
    const period = { shard: 0, fromUs: 0, error: '' };
    const periods: readonly OutagePeriod[] = [
      { ...period, toUs: 4_000_000, reason: 'down', node: 0 },
      { ...period, toUs, reason: 'clientErrors', node: -1, instance: 1 },
    ];

    expect(listOutages(periods, 9_000_000, 2).map(({ instances }) => instances)).toEqual(owners);
  },
);
