/** Checks a rotating sample of the site's pages. The gate checks the chapters and the widest pages. */
import { expect } from '@playwright/test';
import { readDocuments } from '../../tools/vite/siteDocuments.mjs';
import { addressOf } from '../../tools/build/site/addresses.ts';
import { axeOf } from './axeOf.ts';
import { test } from './fixtures.ts';
import { samplePairs } from './samplePairs.ts';
import * as ui from './ui.ts';

const SCREENS = [
  { width: 1440, height: 900, colorScheme: 'light' },
  { width: 390, height: 844, colorScheme: 'dark' },
] as const;

const ADDRESSES = [...readDocuments().keys()].map(addressOf);

for (const [address, { width, height, colorScheme }] of samplePairs(ADDRESSES, SCREENS, 4))
  test(`${address} fits a width of ${width} px, and satisfies axe`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await page.emulateMedia({ colorScheme });
    await page.goto(`./${address}`);

    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width);
    expect((await axeOf(page).analyze()).violations).toEqual([]);
  });

test('a figure runs only while it is in view', async ({ page }) => {
  await page.goto('./guide/elections.html');
  const first = page.locator('figure').first();
  const last = page.locator('figure').last();
  await ui.loadFigure(first);
  // In view, the first figure would end before the last has been played four times.
  await ui.loadFigure(last);
  for (let round = 0; round < 4; round++) {
    await expect(last).toHaveAttribute('data-status', 'over');
    await last.getByRole('button', { name: 'Play again' }).click();
    await expect(last).toHaveAttribute('data-status', 'playing');
  }
  await expect(first).toHaveAttribute('data-status', 'playing');

  await ui.figureActionOf(first).click();
  await expect(first).toHaveAttribute('data-status', 'paused');
  await ui.figureActionOf(first).click();
  await expect(first).toHaveAttribute('data-status', 'over');
});
