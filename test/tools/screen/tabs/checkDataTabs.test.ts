import { beforeAll, expect, test } from 'vitest';
import { startWords } from '../../../../tools/screen/startWords.ts';
import { checkDataTabs } from '../../../../tools/screen/tabs/checkDataTabs.ts';

beforeAll(startWords);

test.each([
  [48, 'a full sync was predicted from a paused replica that had not read its own stream'],
  [57, 'a full sync was predicted for a paused replica with unread bytes in its socket'],
  [59, 'a full sync was predicted from a replica that was still catching up'],
  [126, 'a partial resync was predicted from bytes that only an abandoned connection kept'],
])('the predictions come true, seed %i: %s', (seed) => {
  const judgements = checkDataTabs(seed);

  expect(judgements.filter(({ why }) => why !== null)).toEqual([]);
  expect(judgements.map(({ kind }) => kind)).toContain('persistenceTab.prediction.powerCut');
});
