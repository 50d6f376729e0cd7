import { beforeAll, expect, test } from 'vitest';
import { checkLoad } from '../../../tools/load/checkLoad.ts';
import { PLANTED } from '../../../tools/load/drawLoadRun.ts';
import { startWords } from '../../../tools/screen/startWords.ts';

beforeAll(startWords);

test.each(PLANTED.map((planted, seed) => ({ planted, seed })))(
  'the headline of a random run is right and steady, and its figures agree with INFO: $planted',
  ({ planted, seed }) => {
    expect(checkLoad(seed)).toEqual({ seed, planted, findings: [] });
  },
);
