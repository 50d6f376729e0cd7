/** Tests the tab Lag. */
import { expect } from '@playwright/test';
import { runOf } from '../support/pairs/pairBench.ts';
import { applicationLink } from './applicationLink.ts';
import { test } from './fixtures.ts';
import { t } from './strings.ts';
import * as ui from './ui.ts';

test.use({ openDocks: [], viewport: { width: 1366, height: 650 } });

function linkOf(faults: readonly string[]): string {
  const { setup, inputs } = runOf(faults, '');
  return `${applicationLink(setup, 16, inputs)}?tab=replication`;
}

test('a laptop shows the backlog and the lag of three shards without scrolling', async ({
  page,
}) => {
  await page.goto(`./#${linkOf([])}`);
  const rows = page.getByTestId('lag-row');

  await expect(rows).toHaveText([/^A Master/, /^B Master/, /^C Master/]);
  for (const row of await rows.all()) {
    await expect(row).toBeInViewport({ ratio: 0.99 });
    await expect(ui.backlogPinOf(row)).toHaveAttribute('data-in-window', 'true');
    await expect(row.locator('[data-path="line"]')).toHaveAttribute('d', /^M/);
  }
  await ui.press(page, t('replication.unit_bytes'));
  await expect(page.getByTestId('lag-chart')).toContainText([/KiB/, /KiB/, /KiB/]);
});

test('the rows keep their places after faults, and share one scale @costly', async ({ page }) => {
  await page.goto(`./#${linkOf(['8 cut B from B/1', '11 kill A'])}`);
  const rows = page.getByTestId('lag-row');

  await expect(rows).toHaveText([/^A\/1 Master/, /^B Master/, /^C Master/]);
  await expect(rows.nth(1)).toContainText(t('replication.answer_stalled'));
  await expect(page.getByTestId('lag-chart')).toHaveText([/^10\ss/, /^10\ss/]);
});
