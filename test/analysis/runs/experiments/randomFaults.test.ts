import { describe, expect, test } from 'vitest';
import { drawFaults } from '../../../../src/analysis/runs/experiments/drawFaults.ts';
import { readChoices } from '../../../../src/analysis/runs/experiments/planRuns.ts';
import { NodeDirectory } from '../../../../src/model/formats/faults/NodeDirectory.ts';
import { readScript } from '../../../../src/model/formats/faults/readFaults.ts';
import { caseOf, DEFAULT_CLUSTER, questionOf, valueOf } from '../../../support/manyRuns.ts';

const MINUTE_US = 60e6;
const FAIL = 'fail machines every 6 h for 10 min';

/** The inputs of a seed, each with the name of its node. */
function drawn(settings: string, faults: readonly string[], seed = 1) {
  const [choice = expect.unreachable()] = valueOf(
    readChoices(questionOf({ settings, cases: [caseOf(...faults)] })),
  );
  return drawFaults(choice, choice.cases[0] ?? [], seed).map(({ atUs, input }) => ({
    atUs,
    type: input.type,
    name: 'node' in input ? choice.setup.processes[input.node]?.name : '',
  }));
}

function errorOf(settings: string, faults: readonly string[], seeds = 1) {
  const read = readChoices(questionOf({ settings, seeds, cases: [caseOf(...faults)] }));
  return read.ok ? null : read.error;
}

describe('recurring failures', () => {
  test('a machine runs for exponentially distributed times, and is off for the given time', () => {
    const uptimes = [1, 2, 3, 4, 5].flatMap((seed) => {
      const inputs = drawn('duration 10 days', ['fail machines every 1 h for 10 min'], seed);
      return [...Map.groupBy(inputs, ({ name }) => name).values()].flatMap((own) =>
        own.flatMap(({ atUs, type }, at) => {
          const gapUs = atUs - (own[at - 1]?.atUs ?? 0);
          expect([type, gapUs]).toEqual(
            at % 2 === 0 ? ['host.powerCut', gapUs] : ['host.powerOn', 10 * MINUTE_US],
          );
          return type === 'host.powerCut' ? gapUs / (60 * MINUTE_US) : [];
        }),
      );
    });

    // With about 6,000 times, each tolerance is three to four standard errors.
    expect(uptimes.reduce((a, b) => a + b) / uptimes.length).toBeCloseTo(1, 1);
    for (const hours of [0.1, 1, 3]) {
      const longer = uptimes.filter((one) => one > hours).length / uptimes.length;
      expect(Math.abs(longer - Math.exp(-hours))).toBeLessThan(0.02);
    }
  });

  test('the choices of one seed have the same failures on the machines that they share', () => {
    const small = drawn('duration 1 day; replicas 0', [FAIL]);
    const large = drawn('duration 1 day; masters 5; replicas 2', [FAIL]);

    expect(small.length).toBeGreaterThan(10);
    expect(large.filter(({ name }) => /^[ABC]$/.test(name ?? ''))).toEqual(small);
    expect(drawn('duration 1 day; replicas 0', [FAIL], 2)).not.toEqual(small);
  });

  test('a site loses all its machines at once', () => {
    const inputs = drawn('duration 1 day; sites 3', ['fail sites every 6 h for 10 min']);
    const groups = [...Map.groupBy(inputs, ({ atUs }) => atUs).values()];

    expect(new Set(groups.map((group) => group.map(({ name }) => name).join()))).toEqual(
      new Set(['A,C/1', 'B,A/1', 'C,B/1']),
    );
  });

  test('a machine stays off while it or its site has failed', () => {
    const faults = ['fail machines every 20 min for 10 min', 'fail sites every 20 min for 7 min'];
    const inputs = drawn('duration 1 day; sites 2', faults);

    for (const own of Map.groupBy(inputs, ({ name }) => name).values())
      expect(own.map(({ type }) => type)).toEqual(
        own.map((_, at) => (at % 2 === 0 ? 'host.powerCut' : 'host.powerOn')),
      );
  });

  test('the settings replace both times', () => {
    expect(drawn('duration 1 day; failure-interval 1 h; fault-length 90', [FAIL])).toEqual(
      drawn('duration 1 day', ['fail machines every 60 min for 90 s']),
    );
  });

  test.each([
    ['duration 24h', 'Fail machines every 6h for 10min.'],
    ['duration=1d', '0 fail machines every 360 minutes, for 600 s # as in the report'],
    ['DURATION 86400', '  fail\u00a0machines  every ６ h for 10 min\r'],
  ])('%s with "%s" is the same experiment', (settings, line) => {
    expect(drawn(settings, [line])).toEqual(drawn('duration 1 day', [FAIL]));
  });
});

describe('any node', () => {
  test('picks each running node equally often, and never a stopped one', () => {
    const seconds = Array.from({ length: 600 }, (_, seed) => {
      const [, , second] = drawn('', ['0 kill A', '1 pause B', '2 kill any node'], seed);
      return second?.name;
    });
    const counts = Map.groupBy(seconds, (name) => name);

    expect(new Set(counts.keys())).toEqual(new Set(['C', 'A/1', 'B/1', 'C/1']));
    for (const { length } of counts.values()) expect(Math.abs(length - 150)).toBeLessThan(40);
  });

  test('undoes the fault on the node that it picked', () => {
    for (const seed of [1, 2, 3, 4]) {
      const [pause, resume] = drawn('', ['0 pause any node for 3 s'], seed);
      expect(resume).toEqual({ atUs: 3e6, type: 'node.resume', name: pause?.name });
    }
  });
});

test.each([
  ['', [FAIL], 'needsDuration'],
  ['duration 1 h', ['fail machines'], 'badRecurring'],
  ['duration 1 h', ['fail machines every 0 s for 1 s'], 'badRecurring'],
  ['duration 1 h', ['fail machines every 6 for 10'], 'badDuration'],
  ['duration 1 h', ['fail sites every 6 h for 10 min'], 'recurringWithoutSites'],
  ['duration 10 s', ['0 kill A', '30 restart A'], 'afterDuration'],
  ['duration 0', [], 'durationNotWithin'],
  ['duration 1 day', ['fail machines every 10 s for 1 s'], 'tooManyFailures'],
  ['failure-interval 1 h', ['0 kill A'], 'needsRecurring'],
  ['', ['0 isolate any node'], 'badAnyNode'],
  ['duration 11 days', [], 'runTooLong'],
])('"%s" with %j is refused as %s', (settings, faults, code) => {
  expect(errorOf(settings, faults)?.code).toBe(code);
});

test('an experiment past the limit is refused with an estimate of its time', () => {
  expect(errorOf('duration 10 days', [], 100)).toBeNull();
  expect(errorOf('duration 10 days', [], 101)?.text).toMatch(/1010 days.*roughly \d+ h \d+ min/);
});

test.each([FAIL, '0 kill any node'])('a lesson cannot have "%s"', (line) => {
  expect(() => readScript([line], new NodeDirectory(DEFAULT_CLUSTER))).toThrow(
    'depends on the seed',
  );
});
