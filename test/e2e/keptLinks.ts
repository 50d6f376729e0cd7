import { expect, type Page } from '@playwright/test';
import type { KeptRun } from '../released/keptRuns.ts';
import { shownRun } from '../released/shown.ts';
import * as ui from './ui.ts';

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
