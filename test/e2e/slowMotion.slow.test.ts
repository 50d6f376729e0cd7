/** The first failover of a visit is shown in slow motion, which the user can skip. */
import { expect } from '@playwright/test';
import { advanceUntil } from './advanceUntil.ts';
import { test } from './fixtures.ts';
import { A_REPLACED, like, t } from './strings.ts';
import * as ui from './ui.ts';

test.use({ slowMotion: 'first' });

test('a 2 ms vote is slowed down, and a presentation remote steps through the failover', async ({
  page,
}) => {
  await ui.openRunning(page);
  // On a busy computer, loading the rest of the page can take longer than the failover.
  await page.waitForFunction(() => performance.getEntriesByName('prefetched').length > 0);
  await page.keyboard.press('k');
  const headline = ui.headlineOf(page);
  await expect(ui.speedButton(page)).toContainText(t('topbar.slowMotion'));

  // Press only once. The rest plays automatically, and another press would skip the vote.
  await page.keyboard.press('PageDown');
  await expect(headline).toContainText(like('headline.wait_votes'));
  await advanceUntil(headline, A_REPLACED);
  await expect(ui.headlineBarOf(page).getByRole('button', { name: 'Next' })).toBeHidden();
  await expect(ui.rowOf(page, 'A/1')).toContainText('master');

  // The replay runs at real speed to convey the duration. Then the run continues where it was.
  await ui.chooseHeadlineAction(page, 'Replay failover');
  await page.mouse.move(0, 0);
  await expect(headline).toContainText(
    like('headline.wait_timeoutDown', { master: 'A', count: 1 }),
  );
  await expect(ui.clockLabelOf(page)).toContainText(t('topbar.lookingBack'));
  await page.keyboard.press('PageDown');
  await expect(headline).toContainText(A_REPLACED);
  await expect(ui.clockLabelOf(page)).not.toContainText(t('topbar.lookingBack'));
  await expect(ui.loseWriteButton(ui.headlineBarOf(page))).toBeVisible();
});

test('with reduced motion the same failover is shown as still frames', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await ui.openRunning(page);
  await page.keyboard.press('k');
  const headline = ui.headlineOf(page);
  await expect(ui.headlineBarOf(page)).toContainText(like('headline.keyFrames_other'));
  await expect(ui.playButton(page)).toBeVisible();
  await ui.headlineBarOf(page).getByRole('button', { name: 'Next' }).click();
  await ui.headlineBarOf(page).getByRole('button', { name: 'Real speed' }).click();

  await expect(headline).toContainText(A_REPLACED);
});

test('with slow motion off, failovers play at normal speed', async ({ page }) => {
  await ui.openRunning(page);
  await ui.command(page, t('topbar.slowDown'));
  await page.keyboard.press('k');

  await expect(ui.headlineOf(page)).toContainText(A_REPLACED, { timeout: 15_000 });
});
