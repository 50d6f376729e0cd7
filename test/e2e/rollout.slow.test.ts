import { expect } from '@playwright/test';
import { test } from './fixtures.ts';
import { t } from './strings.ts';
import * as ui from './ui.ts';

test('a rollout is paused and resumed, leads to its failovers, and is compared', async ({
  page,
}) => {
  const [headline, timeline] = [ui.headlineOf(page), ui.timelineOf(page)];
  await ui.openCluster(page);
  await ui.chooseFault(page, 'More faults', /^Rolling restart$/);
  await ui.headlineBarOf(page).getByRole('button', { name: 'Pause the rollout' }).click();
  await expect(headline).toContainText('Rolling restart paused: 0 of 6 nodes completed.');

  await ui.headlineBarOf(page).getByRole('button', { name: 'Resume the rollout' }).click();
  await ui.playFast(page);
  await expect(headline).toContainText('C, B and A were stopped while they were masters', {
    timeout: 30_000,
  });
  await expect(timeline.locator('[data-row-node] [data-look="ready"]')).toHaveCount(6);
  await ui.pause(page);

  await timeline.locator('[data-episode]').first().click();
  await expect(ui.rangeButton(page, 'failover')).toHaveAttribute('aria-pressed', 'true');
  await expect(timeline).toContainText('Detection');

  await ui.chooseHeadlineAction(page, t('headline.compareWithFailover'));
  await expect(page.getByText(/^rolling restart with failover; pause/)).toBeVisible();
});
