/** Checks a rotating sample of the site's pages. The gate checks the chapters and the widest pages. */
import { expect } from '@playwright/test';
import { readDocuments } from '../../tools/vite/siteDocuments.mjs';
import { addressOf } from '../../tools/build/site/addresses.ts';
import { axeOf } from './axeOf.ts';
import { test } from './fixtures.ts';
import { samplePairs } from './samplePairs.ts';

const SCREENS = [
  { width: 1440, height: 900, colorScheme: 'light' },
  { width: 390, height: 844, colorScheme: 'dark' },
] as const;

const ADDRESSES = [...readDocuments().keys()].map(addressOf);

for (const [address, { width, height, colorScheme }] of samplePairs(ADDRESSES, SCREENS, 8))
  test(`${address} fits a width of ${width} px, and satisfies axe`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await page.emulateMedia({ colorScheme });
    await page.goto(`./${address}`);

    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width);
    expect((await axeOf(page).analyze()).violations).toEqual([]);
  });
