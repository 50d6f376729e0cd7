import { expect } from '@playwright/test';
import { applicationSetup, exampleSetup } from '../support/ApplicationRun.ts';
import { applicationLink } from './applicationLink.ts';
import { test } from './fixtures.ts';
import { t } from './strings.ts';
import * as ui from './ui.ts';

test.use({ openDocks: [] });

test('the search opens the run that broke the rule, and claims nothing without records', async ({
  page,
}) => {
  await ui.openPage(
    page,
    applicationLink(exampleSetup('payment-retry', 'mode replication; replicas 0'), 3),
  );
  await ui.openEditor(page);
  const result = page.getByTestId('break-result');
  await ui.press(page, t('breaking.start'));
  await expect(result).toContainText(/Broken in run \d+ of \d+: the reply to \w+ on line/);
  await expect(ui.headlineOf(page)).toContainText('was charged 20 instead of 10');

  await ui.editorOf(page).press('ControlOrMeta+a');
  await page.keyboard.insertText(
    "function request() {} function check(history) { history.expectUnique('n'); }",
  );
  await expect(result).toBeHidden();
  await ui.press(page, t('breaking.start'));
  await expect(result).toContainText(t('application.missing_misspelt', { name: 'n' }));
  await expect(ui.headlineOf(page)).not.toContainText('was charged');
});

test('the search reports a resent command beside its verdict @costly', async ({ page }) => {
  const source = `async function request(redis, { number }) { record('n', await redis.incr('k' + number)); }
    function check(history) { for (const one of history.records('n')) history.expect(one.value === 1, 'Counted twice', one); }`;
  await ui.openPage(
    page,
    applicationLink(applicationSetup(source, 'mode replication; replicas 0', 2), 3),
  );
  await ui.openEditor(page);

  await ui.press(page, t('breaking.start'));
  const resent = page.getByTestId('resend-result');
  await expect(resent).toContainText(t('breaking.resendFix_Redis'));
  await expect(page.getByTestId('break-result')).toContainText('No violation was found');

  await ui.press(page, t('breaking.openResend'));
  await expect(ui.headlineOf(page)).toContainText('Counted twice');
  await expect(resent).toContainText(t('breaking.resend_broken'));
});
