import { beforeAll, expect, test } from 'vitest';
import { startWords } from '../../support/startWords.ts';
import { toldByPage } from '../../support/toldByPage.ts';
import { WatchedRun } from '../../support/watchedRun.ts';

beforeAll(startWords);

test('a master that restarts at once without its files leaves its slots unserved', () => {
  const run = new WatchedRun().to(8_000).kill(0).to(8_050);
  run.give({ type: 'node.restart', node: 0, files: 'lost' });

  for (const ms of [16_000, 60_000])
    expect(toldByPage(run.to(ms)).story).toContain('A has lost its slot assignments');
});
