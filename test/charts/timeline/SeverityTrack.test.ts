import { expect, test } from 'vitest';
import { eventSeverity, Severity } from '../../../src/charts/timeline/eventSeverity.ts';
import { SeverityTrack } from '../../../src/charts/timeline/SeverityTrack.ts';
import type { TraceEvent } from '../../../src/protocol/Trace.ts';

const KINDS = ['node.reported', 'node.fail', 'write.lost', 'failover.won', 'fault.kill'] as const;

function event(kind: TraceEvent['kind'], atUs: number): TraceEvent {
  return { seq: 0, cause: -1, node: 0, kind, atUs, facts: {} };
}

test('each part of the run shows its most severe event', () => {
  const track = new SeverityTrack();
  for (const one of [
    event('failover.won', 1_000_000),
    event('fault.kill', 1_100_000),
    event('node.reported', 1_200_000),
    event('write.lost', 7_900_000),
  ])
    track.add(one);

  expect([...track.bins(8_000_000, 8)]).toEqual([
    0,
    Severity.fault + 1,
    0,
    0,
    0,
    0,
    0,
    Severity.lost + 1,
  ]);
});

test('a track built incrementally over days equals one built at the end', () => {
  const events = Array.from({ length: 5_000 }, (_, at) =>
    event(KINDS[(at * at) % KINDS.length] ?? 'node.fail', at * 77_000_003 + 1),
  );
  const headUs = events.at(-1)?.atUs ?? 0;
  const track = new SeverityTrack();
  for (const one of events) track.add(one);
  const bins = track.bins(headUs, 100);

  for (const [bin, severity] of bins.entries()) {
    // An event very close to the boundary between two bins may be counted in either bin.
    const within = (slack: number): number =>
      Math.max(
        0,
        ...events
          .filter(({ atUs }) => {
            const place = (atUs / headUs) * 100;
            return place >= bin - slack && place < bin + 1 + slack;
          })
          .map((one) => eventSeverity(one) + 1),
      );
    expect(severity).toBeGreaterThanOrEqual(within(-0.02));
    expect(severity).toBeLessThanOrEqual(within(0.02));
  }
});
