/** The page warns before an action can lose data or reveal a secret. */
import { expect } from '@playwright/test';
import { test } from './fixtures.ts';
import { linkTo } from './linkTo.ts';
import { t } from './strings.ts';
import * as ui from './ui.ts';

test('a destructive restart is never the main button while a safe recovery exists', async ({
  page,
}) => {
  const inputs = [0, 1].map(
    (node) => ({ atUs: 8_000_000, input: { type: 'node.kill', node } }) as const,
  );
  await page.addInitScript(() => {
    new MutationObserver(() => {
      const main = document.querySelector('[data-main]')?.textContent ?? '';
      if (main.startsWith('Restart')) sessionStorage.setItem('offered', main);
    }).observe(document, { subtree: true, childList: true, characterData: true });
  });
  await ui.openPage(page, linkTo({ scenario: 'three', inputs }, 20));

  await expect(ui.buttonOf(ui.headlineBarOf(page), /TAKEOVER/)).toBeVisible();
  await ui.headlineMenuOf(page).click();
  await expect(ui.menuItemOf(page, /^Restart/)).toContainText(/loses/);
  expect(await page.evaluate(() => sessionStorage.getItem('offered'))).toBeNull();
});

test('a fault in a paused run gets its tested recovery without playing', async ({ page }) => {
  await ui.openPaused(page, 'plain', 8);
  await ui.kill(page, 'A');

  await expect(ui.promoteButton(ui.headlineBarOf(page))).toBeVisible();
});

test('saving a run with a password gives the warning of the share dialog', async ({ page }) => {
  const input = {
    type: 'console.command',
    console: 0,
    node: 0,
    argv: ['AUTH', 'example'],
    follow: false,
  } as const;
  await ui.openPaused(page, 'three', 5, [{ atUs: 4_000_000, input }]);

  await ui.command(page, t('topbar.saveFile'));
  await expect(page.getByText(t('notices.secrets'))).toBeVisible();
  await ui.shareButton(page).click();
  await expect(ui.dialogOf(page)).toContainText(t('passwords.replaced'));
});
