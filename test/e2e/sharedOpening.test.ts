import { expect } from '@playwright/test';
import { runOf } from '../support/pairs/pairBench.ts';
import { applicationLink } from './applicationLink.ts';
import { test } from './fixtures.ts';
import { t } from './strings.ts';
import * as ui from './ui.ts';

const RESULT = /^A was killed, and \d+ acknowledged writes were lost/;

test('a shared run opens with its simulated result, which is also its default title', async ({
  page,
}) => {
  const { setup, inputs } = runOf(
    ['3 delay replication by 500 ms', '6 A> SET b 1', '8 kill A'],
    '',
  );
  await ui.openPage(page, `${applicationLink(setup, 7, inputs)}?title=Nothing%20was%20lost`);

  await expect(ui.headlineOf(page)).toHaveText(RESULT);
  await expect(ui.ledgerOf(page)).toBeHidden();
  await page.getByRole('button', { name: t('runResult.watch') }).click();
  await expect(ui.ledgerOf(page)).toBeVisible();
  await expect(ui.ownReplyOf(page)).toHaveText('OK');
  await ui.shareButton(page).click();
  await expect(page.getByLabel(t('share.name'))).toHaveValue(RESULT);
});

test('Share counts the characters of a link only once it has one @costly', async ({ page }) => {
  await ui.openAfterKill(page, 'A', 5);
  await ui.shareButton(page).click();
  await expect(ui.shareLinkOf(page)).toHaveValue(/#s\d\./);
  // The next link is never finished.
  await page.evaluate(() => void (Worker.prototype.postMessage = () => {}));
  await page.getByRole('radio', { name: t('share.start_now') }).check();

  await expect(ui.dialogOf(page)).toContainText(t('share.waiting'));
  await expect(ui.dialogOf(page)).not.toContainText('0 characters');
});
