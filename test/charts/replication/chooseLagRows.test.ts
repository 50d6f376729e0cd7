import { expect, test } from 'vitest';
import { chooseLagRows, type LagRow } from '../../../src/charts/replication/chooseLagRows.ts';

/**
 * Returns the replicas that the lag chart shows, given one replica in each listed shard. Replicas
 * are numbered from 0, and are healthy unless `changes` overrides their fields.
 */
function chosen(
  shards: readonly number[],
  changes: Record<number, Partial<LagRow>>,
): readonly number[] {
  const rows = shards.map((shard, replica): LagRow => ({
    shard,
    replica,
    master: 99,
    state: 'connected',
    lagUs: 0,
    ...changes[replica],
  }));
  return chooseLagRows(rows).map(({ replica }) => replica);
}

test('up to four replicas are all listed, in their order', () => {
  expect(chosen([0, 0, 1, 1], { 3: { state: 'linkDown' } })).toEqual([0, 1, 2, 3]);
});

test('each of a few shards keeps its place, and shows its worst replica', () => {
  expect(chosen([0, 0, 1, 1, 2, 2], { 5: { state: 'linkDown' } })).toEqual([0, 2, 5]);
});

test('with many shards the worst come first', () => {
  const changes = {
    1: { state: 'noReplica' },
    2: { lagUs: 600_000 },
    3: { lagUs: 60_000_000 },
    4: { state: 'fullSync' },
    5: { state: 'masterDown' },
  } as const;

  expect(chosen([0, 1, 2, 3, 4, 5], changes)).toEqual([5, 4, 3, 2]);
});

test('the lag of ordinary writes does not reorder the rows', () => {
  expect(chosen([0, 1, 2, 3, 4, 5], { 5: { lagUs: 499_999 } })).toEqual([0, 1, 2, 3]);
});

test('a single shard shows its four worst replicas', () => {
  expect(chosen([0, 0, 0, 0, 0], { 4: { state: 'replicaDown' } })).toEqual([4, 0, 1, 2]);
});
