import { beforeAll, expect, test } from 'vitest';
import { startWords } from '../../../../tools/screen/startWords.ts';
import { checkDataTabs } from '../../../../tools/screen/tabs/checkDataTabs.ts';

beforeAll(startWords);

test.each(Array.from({ length: 100 }, (_, at) => 100 + at))(
  'the predictions come true, seed %i',
  (seed) => {
    expect(checkDataTabs(seed).filter(({ why }) => why !== null)).toEqual([]);
  },
);
