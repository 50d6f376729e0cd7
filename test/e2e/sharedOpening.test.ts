import { expect } from '@playwright/test';
import { runOf } from '../support/pairs/pairBench.ts';
import { applicationLink } from './applicationLink.ts';
import { openPage } from './controls.ts';
import { test } from './fixtures.ts';
import { t } from './strings.ts';

const RESULT = /^A was killed, and \d+ acknowledged writes were lost/;

test('a shared run opens with its simulated result, which is also its default title', async ({
  page,
}) => {
  const { setup, inputs } = runOf(
    ['3 delay replication by 500 ms', '6 A> SET b 1', '8 kill A'],
    '',
  );
  await openPage(page, `${applicationLink(setup, 7, inputs)}?title=Nothing%20was%20lost`);

  await expect(page.getByTestId('headline')).toHaveText(RESULT);
  await expect(page.getByTestId('ledger')).toBeHidden();
  await page.getByRole('button', { name: t('runResult.watch') }).click();
  await expect(page.getByTestId('ledger')).toBeVisible();
  await expect(page.getByTestId('you-reply')).toHaveText('OK');
  await page.getByRole('button', { name: t('topbar.share') }).click();
  await expect(page.getByLabel(t('share.name'))).toHaveValue(RESULT);
});
