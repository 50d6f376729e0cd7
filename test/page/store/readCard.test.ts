import { expect, test } from 'vitest';
import { readCard } from '../../../src/page/store/saved/readCard.ts';

const CARD = {
  key: 'k',
  name: 'Failover',
  scenario: 'three',
  atUs: 9_000_000,
  keptAtMs: 1_700_000_000_000,
  miniature: {
    outcome: {
      lost: 3,
      letter: 'A',
      outageUs: 3_000_000,
      isFailing: false,
      promotions: 1,
      fullCopies: 0,
      slotsMoved: 0,
    },
  },
};

/** Copies of a value in which one field or element, at any depth, is missing or has another type. */
function damaged(value: unknown): readonly unknown[] {
  const wrong = [undefined, NaN, typeof value === 'string' ? 1 : 'text', {}];
  if (typeof value !== 'object' || value === null) return wrong;
  const inside = Object.entries(value).flatMap(([name, field]) =>
    damaged(field).map((one) => Object.assign(structuredClone(value), { [name]: one })),
  );
  return [...wrong, null, ...inside];
}

test('an intact card is read as it is', () => {
  expect(readCard('k', CARD)).toEqual(CARD);
  expect(readCard('k', { ...CARD, description: '6 nodes' }).description).toBe('6 nodes');
});

test.each<[keyof typeof CARD, unknown]>([
  ['key', 'k'],
  ['name', ''],
  ['scenario', 'custom'],
  ['atUs', 0],
  ['keptAtMs', 0],
  ['miniature', null],
])('any damage to %s costs only that field', (field, fallback) => {
  for (const value of damaged(CARD[field]))
    expect(readCard('k', { ...CARD, [field]: value })).toEqual({ ...CARD, [field]: fallback });
});

test.each([null, 7, 'text', []])('%j in place of a card still lists the run', (stored) => {
  expect(readCard('k', stored)).toMatchObject({ key: 'k', name: '', miniature: null });
});
