import { expect, test } from 'vitest';
import { createRandomStreams, nextBelow, randomStream } from '../../../src/base/random.ts';
import { typedKeys } from '../../../src/engine/index.ts';
import { HALF_MIGRATED_SLOT } from '../../../src/guide/halfMigratedSlot.ts';
import { scriptedRun } from '../../support/cardsOf.ts';

const KEYS = ['a', 'b', 'c'];

function keysAt(settings: string, faults: readonly string[], atS: number) {
  const { world } = scriptedRun(`mode standalone; ${settings}; no clients`, faults, atS);
  return typedKeys(
    world,
    KEYS.map((key) => ['GET', key]),
  );
}

function valuesOf(nodes: ReturnType<typeof keysAt>, field: 'value' | 'cached' | 'saved') {
  return KEYS.map((key) => nodes[0]?.keys.find((one) => one.key === key)?.[field] ?? null);
}

test.each(Array.from({ length: 24 }, (_, seed) => seed))(
  'the values in the page cache and on the disk are those that a restart loads, seed %i',
  (seed) => {
    const streams = createRandomStreams(seed);
    const stream = randomStream(streams, 'commands');
    const pick = <T>(all: readonly T[]): T => all[nextBelow(streams, stream, all.length)] as T;
    const fsync = ['no', 'everysec', 'always'][seed % 4];
    const settings = `replicas 0; ${fsync ? `appendonly yes; appendfsync ${fsync}` : 'appendonly no'}`;
    const commands = Array.from({ length: 8 }, (_, at) => {
      const write = `SET ${pick(KEYS)} v${at}`;
      const others = [`DEL ${pick(KEYS)}`, `MSET a m${at} b a`, fsync ? 'BGREWRITEAOF' : 'SAVE'];
      return `${(2 + 0.3 * at).toFixed(1)} A> ${pick([write, write, write, ...others])}`;
    });
    const after = (...faults: string[]) => keysAt(settings, [...commands, ...faults], 6);

    const before = keysAt(settings, commands, 4.39);

    expect(valuesOf(before, 'cached')).toEqual(
      valuesOf(after('4.39 kill A', '5 restart A'), 'value'),
    );
    expect(valuesOf(before, 'saved')).toEqual(
      valuesOf(after('4.39 power off A', '5 power on A'), 'value'),
    );
  },
);

test('a write is only on its master, then on both nodes, or else lost with the master', () => {
  const lagging = ['3 A> SET a old', '4 delay replication by 1 s', '5 A> SET a new'];
  const statesAt = (atS: number, ...faults: string[]) =>
    keysAt('replicas 1', [...lagging, ...faults], atS).map(({ keys: [key] }) =>
      [key?.value, key?.state, key?.lostValue].join(),
    );

  expect(statesAt(5.5)).toEqual(['new,only,', 'old,behind,']);
  expect(statesAt(6.5)).toEqual(['new,,', 'new,,']);
  expect(statesAt(6.5, '5.5 kill A')).toEqual([',lost,new', 'old,,']);
});

test('a key that was migrated to another shard is not marked as missing there', () => {
  const { world } = scriptedRun('replicas 0; no clients', HALF_MIGRATED_SLOT, 5);

  const [, , target] = typedKeys(world, [['GET', '{user:1}:name']]);

  expect(target?.keys).toEqual([expect.objectContaining({ value: 'Ada' })]);
  expect(target?.keys[0]?.state).toBeUndefined();
});
