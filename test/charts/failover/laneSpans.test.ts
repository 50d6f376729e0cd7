import { expect, test } from 'vitest';
import { nodeSpans, unionIn } from '../../../src/charts/failover/laneSpans.ts';
import { appendTrace } from '../../../src/charts/timeline/appendTrace.ts';
import { createTimelineModel, type NodeLane } from '../../../src/charts/timeline/TimelineModel.ts';
import type { TraceKind } from '../../../src/protocol/Trace.ts';
import { fakeRun } from '../../support/traceFixtures.ts';

const period = (fromUs: number, toUs: number) => ({ fromUs, toUs });

test('a lane shows the role of a node while it runs, and otherwise why it does not', () => {
  const model = createTimelineModel(fakeRun(1, 1));
  const kinds: readonly TraceKind[] = ['role.master', 'fault.pause', 'fault.resume', 'fault.kill'];
  const events = kinds.map((kind, seq) => ({
    seq,
    atUs: 100 * (seq + 1),
    node: 1,
    kind,
    cause: -1,
    facts: {},
  }));
  appendTrace(model, events, 0);
  const spansIn = (fromUs: number, toUs: number) =>
    nodeSpans(model.lanes[1] as NodeLane, { fromUs, toUs }).map(
      (one) => `${one.look} until ${one.toUs}`,
    );

  expect(spansIn(0, 1_000)).toEqual([
    'replica until 100',
    'master until 200',
    'paused until 300',
    'master until 400',
    'down until Infinity',
  ]);
  expect(spansIn(210, 290)).toEqual(['paused until 300']);
});

test('periods that overlap or touch are merged, and those outside the view are dropped', () => {
  const periods = [
    period(40, 50),
    period(5, 30),
    period(15, 20),
    period(30, 35),
    period(0, 4),
    period(60, 70),
  ];

  expect(unionIn(periods, period(10, 60))).toEqual([period(5, 35), period(40, 50)]);
});
