/** Solves a design challenge that has only settings. `design.test.ts` moves nodes between sites. */
import { expect, type Locator, type Page } from '@playwright/test';
import { axeOf } from './axeOf.ts';
import { openPage } from './controls.ts';
import { t } from './strings.ts';
import { test } from './fixtures.ts';

async function check(page: Page, isSolved: boolean): Promise<Locator> {
  await page.getByRole('button', { name: t('challenge.test_design') }).click();
  const verdict = page.getByTestId('verdict');
  await expect(verdict).toHaveAttribute('data-solved', String(isSolved), { timeout: 60_000 });
  return page.getByTestId('challenge');
}

test('Design it: the worst run plays inside the challenge', async ({ page }) => {
  await openPage(page, 'tune-the-sentinels');
  await page.getByRole('radio', { name: '5000' }).check();
  await expect(await check(page, false)).toContainText(t('design.worst_replaced'));

  await expect(page.getByTestId('headline')).toBeVisible();
  expect((await axeOf(page).analyze()).violations).toEqual([]);
  await page.getByRole('button', { name: t('design.back') }).click();
  await page.getByRole('radio', { name: 'quorum of 2' }).check();

  await expect(await check(page, true)).toContainText(t('design.metIn', { count: 20 }));
});
