import { expect, test } from 'vitest';
import { HOUR_US, SECOND_US } from '../../../../src/model/base/timeUnits.ts';
import type { OutageReason } from '../../../../src/model/protocol/Availability.ts';
import {
  createAvailability,
  type OutagePeriod,
} from '../../../../src/simulator/engine/clients/AvailabilityState.ts';
import { joinPeriods, keepPeriod } from '../../../../src/simulator/engine/clients/outages.ts';

function period(reason: OutageReason, fromUs: number, toUs: number): OutagePeriod {
  return { shard: 0, node: 0, reason, error: reason, fromUs, toUs };
}

/** Ten minutes without a master. The clients fail first, then many times, and recover last. */
function powerCut(atUs: number): OutagePeriod[] {
  const after = (seconds: number): number => atUs + seconds * SECOND_US;
  return [
    period('clientErrors', after(0), after(2)),
    period('down', after(1), after(5)),
    ...Array.from({ length: 60 }, (_, at) =>
      period('clientErrors', after(4 + 9 * at), after(8 + 9 * at)),
    ),
    period('clusterDown', after(5), after(600)),
    period('clientErrors', after(599), after(601)),
  ];
}

function expectAllOutages(periods: readonly OutagePeriod[], count: number): number {
  const state = createAvailability(new Uint16Array(16_384));
  for (const one of periods) keepPeriod({ availability: state, nowUs: one.toUs }, one);
  const outages = joinPeriods(state.ended, Infinity);

  expect(outages).toHaveLength(count);
  expect(outages).toEqual(joinPeriods(periods, Infinity));
  expect(state.completeFromUs).toBe(0);
  return state.ended.length;
}

test('ten days with four outages an hour keep every outage and its phases', () => {
  const periods = Array.from({ length: 960 }, (_, at) => powerCut((at * HOUR_US) / 4)).flat();

  expect(expectAllOutages(periods, 960)).toBeLessThan(periods.length / 1.5);
});

test('a short delay that counts only because a command failed stays an outage', () => {
  const failed = { ...period('clientErrors', 10, 20), hasFailedCommand: true };
  const later = Array.from({ length: 60 }, (_, at) => powerCut(((at + 1) * HOUR_US) / 4)).flat();

  expect(expectAllOutages([period('frozen', 0, 50), failed, ...later], 61)).toBeLessThan(
    later.length,
  );
});
