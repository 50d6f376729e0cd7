import { expect, test } from 'vitest';
import { SECOND_US } from '../../../src/model/base/timeUnits.ts';
import type { CachedRange } from '../../../src/model/protocol/ClientsSummary.ts';
import { summarize } from '../../../src/simulator/engine/index.ts';
import { RecordedRun } from '../../../tools/screen/evidence/RecordedRun.ts';
import { judgeSlotMaps } from '../../../tools/screen/judgeSlotMaps.ts';
import { runOf } from '../../support/pairs/pairBench.ts';

const run = new RecordedRun(runOf([], 'rate 20').setup).runTo(SECOND_US);
const [map = []] = summarize(run.world, run.events).clients.maps ?? [];

function withFirstRange(change: Partial<CachedRange>): readonly CachedRange[] {
  return map.map((range, at) => (at === 0 ? { ...range, ...change } : range));
}

test.each([
  ['the reported map', [map], []],
  ['a missing instance', [], ['slotMaps.count']],
  ['an empty map', [[]], ['slotMaps.nodes']],
  ['a gap', [withFirstRange({ last: 100 })], ['slotMaps.nodes']],
  ['another node', [withFirstRange({ node: 4, isStale: true })], ['slotMaps.nodes']],
  ['a false stale mark', [withFirstRange({ isStale: true })], ['slotMaps.stale']],
])('the check of slot maps judges %s', (_, maps, kinds) => {
  const failed = judgeSlotMaps({ maps }, run).filter(({ why }) => why !== null);
  expect(failed.map(({ kind }) => kind)).toEqual(kinds);
});
