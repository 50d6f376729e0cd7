import fc from 'fast-check';
import { expect, test } from 'vitest';
import { OrderedMap } from '../../../src/engine/keyspace/OrderedMap.ts';

const keyOf = (n: number): string => String.fromCharCode(n >> 8, n & 0xff);
const pairsOf = (model: Map<string, number>): [string, number][] =>
  [...model].toSorted(([a], [b]) => (a < b ? -1 : 1));

/** Sets or deletes a run of keys, in the map of that number or in a new copy of it. */
const STEP = fc.record({
  from: fc.nat(900),
  count: fc.nat(300),
  stride: fc.constantFrom(1, 3),
  isSet: fc.boolean(),
  map: fc.nat(),
  isCopied: fc.boolean(),
});

test('it and each of its copies hold what a sorted list would', () => {
  fc.assert(
    fc.property(fc.array(STEP, { maxLength: 12 }), fc.nat(1200), (steps, probe) => {
      const all = [{ map: new OrderedMap<number>(), model: new Map<string, number>() }];
      for (const [value, step] of steps.entries()) {
        const { map, model } = all[step.map % all.length] as (typeof all)[number];
        if (step.isCopied) all.push({ map: map.copy(), model: new Map(model) });
        for (let i = 0; i < step.count; i++) {
          const key = keyOf(step.from + i * step.stride);
          for (const each of [map, model])
            if (step.isSet) each.set(key, value);
            else each.delete(key);
        }
      }
      for (const { map, model } of all) expectAlike(map, pairsOf(model), keyOf(probe));
    }),
  );
});

function expectAlike(map: OrderedMap<number>, pairs: [string, number][], probe: string): void {
  const listed = (from: string): unknown => map.list((value, key) => [key, value], Infinity, from);
  const upTo = pairs.map(([key]) => key).filter((key) => key <= probe);
  const down: string[] = [];
  map.eachDown((_value, key) => void down.push(key), probe);

  expect(JSON.stringify(listed(''))).toBe(JSON.stringify(pairs));
  expect(JSON.stringify(listed(probe))).toBe(JSON.stringify(pairs.filter(([key]) => key >= probe)));
  expect(down.join()).toBe(upTo.toReversed().join());
  expect([map.size, map.get(probe), map.floorKey(probe), map.firstKey, map.lastKey]).toEqual([
    pairs.length,
    new Map(pairs).get(probe),
    upTo.at(-1),
    pairs[0]?.[0],
    pairs.at(-1)?.[0],
  ]);
}

test('a value is copied when it is first edited after the map was, and only then', () => {
  const map = new OrderedMap<OrderedMap<number>>();
  map.set('a', new OrderedMap());
  const first = map.editable('a');
  expect(map.editable('a')).toBe(first);

  const twin = map.copy();
  map.editable('a').set('x', 1);
  expect([map.get('a')?.size, twin.get('a')?.size]).toEqual([1, 0]);
});
