/** This test depends on the real clock, so it belongs to the stage that runs in real time. */
import { beforeEach, expect, test } from 'vitest';
import { engineChecks } from '../../src/files/engineChecks.ts';
import { readTexts } from '../../src/twin/texts/readTexts.ts';
import { connectReadingHost } from '../support/readingHost.ts';

beforeEach(connectReadingHost);

test('the time to read a text grows with its size, not with its square', async () => {
  const rows = 600_000;
  const texts = [
    `SET a 1\n${'\n'.repeat(rows)}GET a`,
    `${' '.repeat(rows)}\nSET a 1`,
    `${'  \\\n'.repeat(rows / 4)}SET a 1`,
  ];
  for (const text of texts) {
    const from = performance.now();
    await readTexts(text, engineChecks);
    // A parser that scans backwards from each row would take minutes.
    expect(performance.now() - from).toBeLessThan(5_000);
  }
});
