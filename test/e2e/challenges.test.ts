/** Plays one challenge of each level in the page. */
import { expect, test, type Locator, type Page } from '@playwright/test';
import { axeOf } from './axeOf.ts';
import { kill, openPage, replies, type } from './controls.ts';
import { t } from './strings.ts';

async function openChallenge(page: Page, name: string): Promise<Locator> {
  await openPage(page, name);
  await expect(page.getByTestId('challenge')).toBeVisible();
  return page.getByTestId('challenge');
}

async function check(page: Page, title: 'solved' | 'unsolved'): Promise<Locator> {
  const name = new RegExp(`${t('challenge.check')}|${t('challenge.test')}`);
  await page.getByRole('button', { name }).click();
  const debrief = page.getByRole('dialog', { name: t(`challenge.${title}`), exact: true });
  await expect(debrief).toBeVisible({ timeout: 60_000 });
  return debrief;
}

test('Break it: a failed check changes nothing, and a reload keeps the attempt', async ({
  page,
}) => {
  const bar = await openChallenge(page, 'stop-the-cluster');
  await kill(page, 'A');

  await expect(await check(page, 'unsolved')).toContainText('A/1 is promoted and replaces A');
  await page.keyboard.press('Escape');
  await page.reload();
  await expect(bar).toContainText(t('challenge.actions', { used: 1, par: 2 }));
  await kill(page, 'A/1');

  await expect(await check(page, 'solved')).toContainText(t('challenge.atPar'));
  expect((await axeOf(page).analyze()).violations).toEqual([]);
});

test('Fix it: the cause is shown only after the repair', async ({ page }) => {
  const bar = await openChallenge(page, 'one-shard-fails');
  await expect(page.getByTestId('headline')).toHaveCount(0);
  await bar.getByRole('button', { name: t('challenge.hint', { at: 0, of: 3 }) }).click();
  await expect(bar).toContainText('Run CLUSTER INFO');
  await expect(bar).not.toContainText('CLUSTER NODES');
  await expect(await check(page, 'unsolved')).not.toContainText('DELSLOTS');
  await page.keyboard.press('Escape');

  await page.keyboard.press('/');
  await expect(replies(page)).toHaveText(t('console.welcomeChallenge'));
  await type(page, 'connect 10.0.0.2 7001');
  await type(page, 'CLUSTER INFO');
  await expect(replies(page)).toContainText('cluster_state:fail');
  await expect(replies(page)).not.toContainText('u000d');
  await type(page, 'CLUSTER ADDSLOTSRANGE 6000 6999');
  await expect(replies(page)).toContainText('OK');

  await expect(await check(page, 'solved')).toContainText('with CLUSTER DELSLOTSRANGE');
});

test('Design it: the worst run plays inside the challenge', async ({ page }) => {
  const bar = await openChallenge(page, 'tune-the-sentinels');
  await bar.getByLabel('Failure detection timeout').selectOption('down-after-milliseconds 5000');
  await bar.getByLabel('Sentinels that must agree').selectOption({ index: 0 });
  const debrief = await check(page, 'unsolved');
  await debrief
    .getByRole('button', { name: t('challenge.playWorst') })
    .first()
    .click();

  await expect(page.getByTestId('headline')).toBeVisible();
  expect((await axeOf(page).analyze()).violations).toEqual([]);
  await bar.getByLabel('Sentinels that must agree').selectOption({ index: 1 });

  await expect(await check(page, 'solved')).toContainText('Met in 20 of 20 runs.');
});
