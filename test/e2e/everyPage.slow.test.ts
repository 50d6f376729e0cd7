/** Checks each page of the guide and the manual. The gate checks the chapters and the widest pages. */
import { expect } from '@playwright/test';
import { readDocuments } from '../../tools/vite/siteDocuments.mjs';
import { addressOf } from '../../tools/build/site/addresses.ts';
import { axeOf } from './axeOf.ts';
import { test } from './fixtures.ts';

const SCREENS = [
  { width: 1440, height: 900, colorScheme: 'light' },
  { width: 390, height: 844, colorScheme: 'dark' },
] as const;

for (const address of [...readDocuments().keys()].map(addressOf))
  test(`${address} fits a desktop and a phone, and satisfies axe`, async ({ page }) => {
    for (const { width, height, colorScheme } of SCREENS) {
      await page.setViewportSize({ width, height });
      await page.emulateMedia({ colorScheme });
      await page.goto(`./${address}`);

      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width);
      expect((await axeOf(page).analyze()).violations).toEqual([]);
    }
  });
