import { describe, expect, test } from 'vitest';
import { SERVICE_LOOKS } from '../../../src/charts/failover/serviceSpans.ts';
import { serviceTracks } from '../../../src/charts/timeline/serviceTracks.ts';
import type { Outage } from '../../../src/protocol/Availability.ts';
import { emptySummary } from '../../support/emptySummary.ts';
import { appendTrace } from '../../../src/charts/timeline/appendTrace.ts';
import {
  laneAtPx,
  laneRow,
  layoutRows,
  scrollToLane,
  visibleLanes,
  type LaneNeed,
} from '../../../src/charts/timeline/layoutRows.ts';
import { laneNeeds } from '../../../src/charts/timeline/laneNeeds.ts';
import { layoutTimeline } from '../../../src/charts/timeline/layoutTimeline.ts';
import { ShapeKind, ShapeList } from '../../../src/charts/timeline/ShapeList.ts';
import { createTimelineModel } from '../../../src/charts/timeline/TimelineModel.ts';
import {
  fakeRun,
  KILLED_AT_US,
  longTrace,
  NODES,
  recordedFailover,
} from '../../support/traceFixtures.ts';

const WIDTH_PX = 1_000;

/** Returns `count` identical timeline lanes, all labelled and healthy. */
function lanes(count: number): readonly LaneNeed[] {
  return Array.from({ length: count }, () => ({ isNamed: true, isWrong: false }));
}

function shapesOf(kind: number, shapes: ShapeList) {
  const at = Array.from({ length: shapes.count }, (_, index) => index);
  return at
    .filter((index) => shapes.kinds[index] === kind)
    .map((index) => ({
      row: shapes.rows[index],
      x0: shapes.boxes[index * 4] ?? 0,
      x1: shapes.boxes[index * 4 + 2] ?? 0,
      value: shapes.values[index],
      ref: shapes.refs[index],
    }));
}

/** The service of three shards that started at 2 s, as known at `nowUs`. */
function serviceOf(outages: readonly Outage[], nowUs = Infinity) {
  const availability = { ...emptySummary.availability, outages, startupEndUs: [2e6, 2e6, 2e6] };
  return serviceTracks({ ...emptySummary, availability, nowUs }, () => 0);
}

function layoutRecorded(fromMs: number, toMs: number) {
  const model = createTimelineModel(fakeRun(3, 1));
  appendTrace(model, recordedFailover());
  const shapes = new ShapeList();
  const rows = layoutRows({ heightPx: 200, lanes: lanes(6), shards: 3, scrollPx: 0 });
  const view = { fromUs: KILLED_AT_US + fromMs * 1_000, toUs: KILLED_AT_US + toMs * 1_000 };
  const service = serviceOf([]);
  const headUs = KILLED_AT_US + 12e6;
  layoutTimeline(model, { view, widthPx: WIDTH_PX, headUs, rows, service }, shapes);
  return shapes;
}

describe('scrolling to a lane', () => {
  const rowsAt = (scrollPx: number) =>
    layoutRows({ heightPx: 200, lanes: lanes(30), shards: 10, scrollPx });

  test('moves no further than it must, down and up', () => {
    const down = rowsAt(scrollToLane(rowsAt(0), 20));
    expect(visibleLanes(down).at(-1)).toBe(20);
    expect(scrollToLane(down, 20)).toBe(down.scrollPx);
    expect(scrollToLane(down, 19)).toBe(down.scrollPx);
    expect(scrollToLane(down, 2)).toBe(2 * 12);
  });

  test('does not scroll when all lanes fit', () => {
    const rows = layoutRows({ heightPx: 300, lanes: lanes(6), shards: 3, scrollPx: 0 });
    expect(scrollToLane(rows, 5)).toBe(0);
  });
});

describe('rows', () => {
  test('share the height: six lanes fit without scrolling', () => {
    const rows = layoutRows({ heightPx: 204, lanes: lanes(6), shards: 3, scrollPx: 0 });

    expect(rows.lanesTotalPx).toBeLessThanOrEqual(rows.lanes.heightPx);
    expect(rows.clients.yPx + rows.clients.heightPx).toBeLessThanOrEqual(204);
    expect(rows.isMerged).toBe(false);
  });

  test('are compressed, then scrolled, and the clients stay in sight', () => {
    const rows = layoutRows({ heightPx: 204, lanes: lanes(200), shards: 50, scrollPx: 1e9 });

    expect(laneRow(rows, 199).heightPx).toBe(12);
    expect(rows.isMerged).toBe(true);
    expect(visibleLanes(rows).at(-1)).toBe(199);
    expect(laneAtPx(rows, laneRow(rows, 199).yPx + 2)).toBe(199);
    expect(rows.clients.yPx + rows.clients.heightPx).toBeLessThanOrEqual(204);
  });
});

describe('lanes that do not fit', () => {
  const [A, A1, B, B1] = [0, 1, 2, 3];
  const needs = lanes(20).map((need, lane) => ({ ...need, isNamed: lane % 2 === 0 }));
  const size = { heightPx: 184, shards: 10, scrollPx: 0 };

  test('are thin when unlabelled, so that most masters are visible at once', () => {
    const rows = layoutRows({ ...size, lanes: needs });

    expect(visibleLanes(rows).filter((lane) => lane % 2 === 0).length).toBeGreaterThanOrEqual(8);
    expect(laneRow(rows, A).heightPx).toBeGreaterThan(2 * laneRow(rows, A1).heightPx);
  });

  test('are all reached by scrolling, each under the pointer where it is drawn', () => {
    for (const lane of needs.keys()) {
      const rows = layoutRows({ ...size, lanes: needs });
      const there = layoutRows({ ...size, lanes: needs, scrollPx: scrollToLane(rows, lane) });
      const { yPx, heightPx } = laneRow(there, lane);
      expect(yPx).toBeGreaterThanOrEqual(there.lanes.yPx);
      expect(yPx + heightPx).toBeLessThanOrEqual(there.lanes.yPx + there.lanes.heightPx);
      expect(laneAtPx(there, yPx + heightPx / 2)).toBe(lane);
    }
  });

  test('list unhealthy lanes first in their order, and keep their order when all fit', () => {
    const wrong = needs.map((need, lane) => ({ ...need, isWrong: lane === 14 || lane === 15 }));
    const rows = layoutRows({ ...size, lanes: wrong });
    const byPlace = [...needs.keys()].toSorted(
      (one, other) => laneRow(rows, one).yPx - laneRow(rows, other).yPx,
    );
    expect(byPlace.slice(0, 6)).toEqual([14, 15, A, A1, B, B1]);

    const roomy = layoutRows({ ...size, heightPx: 500, lanes: wrong });
    expect(laneRow(roomy, A).yPx).toBe(roomy.lanes.yPx);
  });
});

describe('lane requirements', () => {
  const model = createTimelineModel(fakeRun(3, 1));
  appendTrace(model, recordedFailover());
  const at = (ms: number, chosen: number | null = null) =>
    laneNeeds(model, KILLED_AT_US + ms * 1_000, chosen);
  const those = (needs: readonly LaneNeed[], what: keyof LaneNeed): readonly number[] =>
    model.lanes.flatMap(({ node }, lane) => (needs[lane]?.[what] === true ? [node] : []));

  test('a shard is unhealthy while one of its nodes is down or suspected', () => {
    expect(those(at(-1_000), 'isWrong')).toEqual([]);
    expect(those(at(1_000), 'isWrong')).toEqual([NODES.B, NODES.B1]);
  });

  test('current masters and the selected node are labelled', () => {
    expect(those(at(-1_000), 'isNamed')).toEqual([NODES.A, NODES.B, NODES.C]);
    expect(those(at(11_000), 'isNamed')).toContain(NODES.B1);
    expect(those(at(-1_000, NODES.C1), 'isNamed')).toContain(NODES.C1);
  });
});

describe('shapes of a recorded failover', () => {
  test("the election delay is drawn on the replica's lane at the right times", () => {
    const [delay] = shapesOf(ShapeKind.electionDelay, layoutRecorded(2_000, 4_000));

    expect(delay?.row).toBe(NODES.B1);
    expect(delay?.x0).toBeCloseTo(184, 0);
    expect(delay?.x1).toBeCloseTo(688.5, 0);
  });

  test('zoomed out, shapes narrower than a pixel are merged and keep the greatest count', () => {
    const shapes = layoutRecorded(-6_000, 600_000);
    const pfail = shapesOf(ShapeKind.pfail, shapes);

    expect(pfail).toHaveLength(1);
    expect(pfail[0]?.value).toBe(4);
    expect(pfail[0]?.x1).toBeCloseTo((pfail[0]?.x0 ?? 0) + 1);
  });

  test('only roles and service are drawn before the first event', () => {
    const shapes = layoutRecorded(-5_000, -4_000);
    const kinds = new Set(shapes.kinds.subarray(0, shapes.count));

    expect([...kinds].toSorted((a, b) => a - b)).toEqual([ShapeKind.role, ShapeKind.service]);
  });

  test('a point finds the shape under it and the event behind it', () => {
    const shapes = layoutRecorded(2_000, 4_000);
    const rows = layoutRows({ heightPx: 200, lanes: lanes(6), shards: 3, scrollPx: 0 });
    const { yPx, heightPx } = laneRow(rows, NODES.B1);
    const hit = shapes.hit(400, yPx + heightPx - 4, 2);

    expect(shapes.kinds[hit]).toBe(ShapeKind.electionDelay);
    expect(recordedFailover()[shapes.refs[hit] ?? -1]?.kind).toBe('failover.scheduled');
  });
});

describe('the strips of clients', () => {
  const rows = layoutRows({ heightPx: 200, lanes: lanes(6), shards: 3, scrollPx: 0 });
  const space = { view: { fromUs: 0, toUs: 10e6 }, widthPx: WIDTH_PX, headUs: 10e6, rows };

  const outages = [0, 1].map((shard): Outage => ({
    shard,
    fromUs: (4 + shard) * 1e6,
    toUs: 6e6,
    isOver: true,
    phases: [],
  }));

  function laidOut(isMerged: boolean): ShapeList {
    const shapes = new ShapeList();
    const service = serviceOf(outages, 9e6);
    const model = createTimelineModel(fakeRun(3, 1));
    layoutTimeline(model, { ...space, rows: { ...rows, isMerged }, service }, shapes);
    return shapes;
  }

  test("show each shard's service, but only as far as it is known", () => {
    const strip = shapesOf(ShapeKind.service, laidOut(false)).filter(({ row }) => row === 1);

    expect(strip.map(({ value = 0, x1 }) => [SERVICE_LOOKS[value], x1])).toEqual([
      ['starting', 200],
      ['served', 500],
      ['failing', 600],
      ['served', 900],
    ]);
  });

  test('count the failing shards if all shards share one strip', () => {
    expect(shapesOf(ShapeKind.failingShare, laidOut(true))).toMatchObject([
      { x0: 400, value: 1 },
      { x0: 500, x1: 600, value: 2 },
    ]);
  });
});

describe('a run of 100 000 events', () => {
  const events = longTrace(100_000, 12);
  const model = createTimelineModel(fakeRun(3, 3));
  appendTrace(model, events);
  const rows = layoutRows({ heightPx: 200, lanes: lanes(12), shards: 3, scrollPx: 0 });

  test.each([1, 10, 100, 1_000])(
    'makes no more shapes than pixels can show, at zoom %i',
    (zoom) => {
      const view = { fromUs: 0, toUs: model.lastUs / zoom };
      const shapes = new ShapeList();
      layoutTimeline(
        model,
        { view, widthPx: WIDTH_PX, headUs: model.lastUs, rows, service: serviceOf([]) },
        shapes,
      );

      expect(shapes.count).toBeLessThan(WIDTH_PX * 40);
    },
  );
});
