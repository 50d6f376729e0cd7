import { beforeAll, expect, test } from 'vitest';
import { translatorFor } from '../../../../src/i18n/translate.ts';
import { outcomeRows } from '../../../../src/views/whatIf/compare/outcomeRows.ts';
import { pairOf, runOf, sidesOf } from '../../../support/pairs/pairBench.ts';
import { startWords } from '../../../../tools/screen/startWords.ts';

beforeAll(startWords);

test('the time in which the new master rejects writes is named after the error, in its own row', async () => {
  const run = runOf(['5 isolate A', '15 heal'], 'rate 60');
  const sides = await sidesOf(pairOf(run, 'min-replicas-to-write 1'));

  const rows = outcomeRows(translatorFor('en'), sides);

  expect(Object.fromEntries(rows.map(({ title, values }) => [title, values]))).toMatchObject({
    'Client recovery': [expect.stringMatching(/ ms$/), '–'],
    NOREPLICAS: ['–', expect.stringMatching(/^[5-7]\d{3} ms$/)],
    'Running masters replaced': ['1', '1'],
  });
});
