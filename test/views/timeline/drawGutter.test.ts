import { expect, test } from 'vitest';
import { appendTrace } from '../../../src/charts/timeline/appendTrace.ts';
import { layoutRows } from '../../../src/charts/timeline/layoutRows.ts';
import { createTimelineModel } from '../../../src/charts/timeline/TimelineModel.ts';
import { drawGutter } from '../../../src/views/timeline/drawGutter.ts';
import { DrawingLog } from '../../support/DrawingLog.ts';
import { fakeRun, TraceWriter } from '../../support/traceFixtures.ts';

const KILLED_AT_US = 1_000;

function drawAt(atUs: number): DrawingLog {
  const model = createTimelineModel(fakeRun(1, 0));
  const trace = new TraceWriter();
  trace.add(KILLED_AT_US, 'fault.kill', 0);
  appendTrace(model, trace.events);
  const log = new DrawingLog(400, 120);
  const rows = layoutRows({
    heightPx: 120,
    lanes: [{ isNamed: true, isWrong: false }],
    shards: 1,
    scrollPx: 0,
  });
  const none = { selected: null, hovered: null };
  drawGutter(log.surface, { model, rows, gutter: 90, atUs, clientsWord: 'clients', ...none });
  return log;
}

test('a master is a filled disc beside its name for as long as it runs, then hollow with a cross', () => {
  const [alive, dead] = [drawAt(KILLED_AT_US - 1), drawAt(KILLED_AT_US)];

  expect(alive.of('fill')).toEqual(['fill  in shard-0']);
  expect(dead.of('fill')).toEqual([]);
  expect(dead.of('lineTo')).toHaveLength(2);
});
