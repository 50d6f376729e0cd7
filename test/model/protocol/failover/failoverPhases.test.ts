import { describe, expect, test } from 'vitest';
import {
  failoverPhases,
  expectedTotalUs,
  shownMs,
  summedPhases,
} from '../../../../src/model/protocol/failover/failoverPhases.ts';
import { KILLED_AT_US, NO_WAIT, recordedPhases } from '../../../support/traceFixtures.ts';
import { recoveryUs } from '../../../../src/model/protocol/failover/failoverOutcome.ts';

const later = KILLED_AT_US + 20_000_000;

describe('the phases of a failover', () => {
  test('match the recording, each within its expected range', () => {
    const phases = failoverPhases(recordedPhases(), later);

    expect(phases.map((one) => [one.name, Math.round((one.endUs - one.startUs) / 1_000)])).toEqual([
      ['detect', 2_056],
      ['agree', 277],
      ['delay', 1_044],
      ['vote', 2],
      ['write', 11],
      ['spread', 48],
    ]);
    expect(phases.every(({ state }) => state === 'done')).toBe(true);
    expect(phases.map(({ verdict }) => verdict)).toEqual([
      'within',
      'within',
      'within',
      'within',
      'free',
      'within',
    ]);
    expect(recoveryUs(recordedPhases())).toBe(3_390_000);
  });

  test.each([3_390_000, 3_390_499, 3_391_501])('add up to the displayed total, %i', (us) => {
    const failover = recordedPhases({
      writeOkAtUs: KILLED_AT_US + us,
      failAtUs: KILLED_AT_US + 2_333_499,
    });
    const phases = failoverPhases(failover, later);
    const shown = summedPhases(phases).map((one) => shownMs(one, KILLED_AT_US));
    const whole = { startUs: KILLED_AT_US, endUs: KILLED_AT_US + us };

    expect(shown.reduce((sum, ms) => sum + ms, 0)).toBe(shownMs(whole, KILLED_AT_US));
  });

  test('end with the election when no client writes', () => {
    const phases = failoverPhases(recordedPhases({ writeOkAtUs: -1 }), later, false);

    expect(phases.map(({ name }) => name)).not.toContain('write');
    expect(summedPhases(phases).at(-1)?.endUs).toBe(recordedPhases().wonAtUs);
  });

  test('have expected ranges that follow from the configuration and the rank', () => {
    const [detect, , delay] = failoverPhases(
      recordedPhases({ rank: 2, nodeTimeoutMs: 5_000 }),
      later,
    );

    expect([detect?.expectedMinUs, detect?.expectedMaxUs]).toEqual([5_000_000, 7_500_000]);
    expect([delay?.expectedMinUs, delay?.expectedMaxUs]).toEqual([2_500_000, 3_199_000]);
  });

  test('have no expected propagation time for an old master behind a partition', () => {
    const cut = recordedPhases({ faultKind: 'fault.cut', spreadAtUs: later });
    const spread = failoverPhases(cut, later).at(-1);

    expect([spread?.expectedMaxUs, spread?.verdict]).toEqual([Infinity, 'within']);
  });

  test('do not show detection as late when no observer is left', () => {
    const unreached = { firstPfailAtUs: -1, failAtUs: -1, startedAtUs: -1, wonAtUs: -1 };
    const waitingFor = { kind: 'alone', have: 0, need: 1 } as never;
    const alone = recordedPhases({ outcome: 'noFailover', waitingFor, ...unreached });

    expect(failoverPhases(alone, later)[0]).toMatchObject({
      state: 'waiting',
      verdict: 'unknown',
    });
  });

  test.each(['noReplica', 'apart'])(
    'have no election delay while %s blocks every replica',
    (kind) => {
      const waitingFor = { kind, have: 0, need: 1 } as never;
      const change = {
        outcome: 'noFailover',
        startedAtUs: -1,
        wonAtUs: -1,
        spreadAtUs: -1,
      } as const;
      const phases = failoverPhases(recordedPhases({ ...change, waitingFor }), later);

      expect(phases.map((one) => one.state)).toEqual([
        'done',
        'done',
        'waiting',
        'waiting',
        'waiting',
        'waiting',
      ]);
      expect(phases[2]?.verdict).toBe('unknown');
    },
  );

  test('appear one by one while the failover runs', () => {
    const running = recordedPhases({
      outcome: 'running',
      startedAtUs: -1,
      wonAtUs: -1,
      spreadAtUs: -1,
      writeOkAtUs: -1,
    });
    const phases = failoverPhases(running, KILLED_AT_US + 3_000_000);

    expect(phases.map((one) => one.state)).toEqual([
      'done',
      'done',
      'running',
      'waiting',
      'waiting',
      'waiting',
    ]);
    expect(phases[2]?.endUs).toBe(KILLED_AT_US + 3_000_000);
    expect(recoveryUs(running)).toBeNull();
  });

  test('a phase that exceeds its expected range is late, even while it runs', () => {
    const stuck = recordedPhases({ outcome: 'running', firstPfailAtUs: -1, failAtUs: -1 });
    const [detect] = failoverPhases(stuck, KILLED_AT_US + 3_200_000);

    expect(detect?.verdict).toBe('late');
  });

  test('the remaining phases are never reached if the master returns', () => {
    const returned = recordedPhases({
      outcome: 'returned',
      startedAtUs: -1,
      wonAtUs: -1,
      spreadAtUs: -1,
      writeOkAtUs: -1,
    });
    const states = failoverPhases(returned, later).map((one) => one.state);

    expect(states).toEqual(['done', 'done', 'never', 'never', 'never', 'never']);
  });

  test('the total has an expected range too', () => {
    expect(expectedTotalUs(recordedPhases())).toEqual([2_500_000, 5_199_000]);
    expect(expectedTotalUs(recordedPhases({ rank: 1, nodeTimeoutMs: 5_000 }))).toEqual([
      6_500_000, 12_199_000,
    ]);
  });

  test('a blocked phase can still complete later', () => {
    const waitingFor = { ...NO_WAIT, kind: 'noMajority', have: 1 } as const;
    const unreached = { failAtUs: -1, startedAtUs: -1, wonAtUs: -1, spreadAtUs: -1 };
    const stuck = recordedPhases({ outcome: 'noFailover', waitingFor, ...unreached });
    const states = failoverPhases(stuck, later).map((one) => one.state);

    expect(states).toEqual(['done', 'running', 'waiting', 'waiting', 'waiting', 'waiting']);
  });
});
