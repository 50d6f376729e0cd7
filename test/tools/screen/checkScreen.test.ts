/** A few seeds of `npm run sim -- --screen`. */
import { beforeAll, expect, test } from 'vitest';
import { checkScreen } from '../../../tools/screen/checkScreen.ts';
import { startWords } from '../../support/startWords.ts';

beforeAll(startWords);

test.each([
  [6, 'plain replication'],
  [53, 'a Sentinel deployment'],
  [64, 'a cluster'],
])('the page says nothing false, seed %i: %s', { timeout: 60_000 }, (seed) => {
  const { wrong, checked } = checkScreen(seed);

  expect(wrong).toEqual([]);
  expect(Object.keys(checked).length).toBeGreaterThan(30);
});
