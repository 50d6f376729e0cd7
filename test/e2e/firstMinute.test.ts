import { expect } from '@playwright/test';
import { test } from './fixtures.ts';
import { t } from './strings.ts';
import * as ui from './ui.ts';

test.use({ openDocks: [], reducedMotion: 'reduce' });

test('by keyboard, four presses lose a write and read (nil)', async ({ page }) => {
  await ui.openCluster(page);
  await ui.followWriteButton(page).press('Enter');
  for (const name of ['Send SET name Ada', 'Kill B now', 'Send GET name']) {
    await expect(page.getByRole('button', { name, disabled: false })).toBeFocused();
    await page.keyboard.press('Enter');
  }

  await expect(ui.headlineOf(page)).toContainText(
    'Your write is lost, although B replied OK. GET name returned (nil).',
  );
  await expect(ui.ownReplyOf(page)).toHaveText('(nil)');
  await ui.backButton(page).click();
  await expect(ui.nodeOf(page, 'B')).toContainText('killed');
});

test('typing in the command box triggers no shortcut, and the box can be cleared @costly', async ({
  page,
}) => {
  await ui.openCluster(page);
  const input = page.getByRole('textbox', { name: t('you.command') });
  await input.pressSequentially('set k z\n');

  await expect(ui.ownReplyOf(page)).toHaveText('OK');
  await expect(input).toBeFocused();
  await expect(ui.nodeOf(page, 'A')).not.toContainText('killed');
  expect(await ui.clockOf(page)).toBeLessThan(4.1);
  await page.getByRole('button', { name: t('you.clear') }).click();
  await expect(input).toHaveAttribute('placeholder', 'SET name Ada');
});

test('Partition offers a master without a selection @costly', async ({ page }) => {
  await ui.openCluster(page);
  await ui.chooseFault(page, 'Partition the network', /^Isolate A(?!,)/);

  await expect(ui.buttonOf(page, /Heal/).first()).toBeVisible();
});

test('after a failover, a phone offers the lesson and the replay @costly', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await ui.openAfterKill(page, 'A', 10);
  await expect(ui.loseWriteButton(page)).toBeInViewport();
  await ui.chooseHeadlineAction(page, t('headline.replay'));

  await expect.poll(() => ui.clockOf(page)).toBeLessThan(9);
});
