/** The timeline, the speed menu and a clicker go from one moment of a run to another. */
import { expect } from '@playwright/test';
import { test } from './fixtures.ts';
import { like, t } from './strings.ts';
import * as ui from './ui.ts';

const FAIL = like('momentLabel.fail', { node: 'A' });
const SUSPICION = like('momentLabel.suspicion', { node: 'A' });

test('the buttons, the dots and a clicker step through the moments of a failover', async ({
  page,
}) => {
  await ui.openCluster(page);
  const timeline = ui.timelineOf(page);
  const previous = ui.playerOf(page).getByRole('button', { name: t('topbar.previousMoment') });
  await expect(timeline).toBeVisible();
  await expect(previous).toBeHidden();
  await ui.kill(page, 'A');

  await ui.runUntil(page, 'FAIL');
  await expect(timeline).toContainText(FAIL);
  await previous.click();
  await expect(timeline).toContainText(SUSPICION);
  await timeline.locator('[data-moments]').last().click();
  await expect(timeline.locator('header')).toContainText(FAIL);

  await ui.mainOf(page).focus();
  await page.keyboard.press('z');
  await expect(page.getByRole('tablist')).toBeHidden();
  await page.keyboard.press('PageDown');
  await expect(ui.headlineOf(page)).toContainText(like('headline.wait_votes'));
  await page.keyboard.press('PageUp');
  await expect(ui.headlineOf(page)).toContainText('(FAIL)');
});
