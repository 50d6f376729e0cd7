import { expect, type Page } from '@playwright/test';
import { groupBy } from '../../src/model/base/groupBy.ts';
import { KEPT_RUNS, type KeptRun } from '../released/keptRuns.ts';
import { shownRun } from '../released/shown.ts';
import { sampleOf } from '../support/sampleOf.ts';
import * as ui from './ui.ts';

/** The gate opens two links of each release in the page. `released.long.test.ts` replays every link. */
export const SAMPLED_RUNS: readonly KeptRun[] = groupBy(
  KEPT_RUNS,
  ({ name }) => name.split('/')[0],
).flatMap((runs) => sampleOf(runs, 2));

/** Checks that the page shows what the released page showed for this link, and that the run plays on. */
export async function expectLinkOpens(page: Page, { link, facts }: KeptRun): Promise<void> {
  await ui.openPage(page, link);

  const { facts: now } = await shownRun(page);
  // Earlier pages had the seed on a button, microseconds on a paused clock, and fewer rows in the ledger.
  expect(await ui.seedOf(page)).toBe(facts.seed);
  expect(now).toMatchObject({
    clock: facts.clock.replace(/(?<=\.\d{3})\d+$/, ''),
    ledger: facts.ledger,
  });
  expect(now.nodes).toEqual(facts.nodes);
  await ui.playButton(page).click();
  await expect.poll(() => ui.clockOf(page)).toBeGreaterThan(Number(facts.clock.split(':')[1]));
}
