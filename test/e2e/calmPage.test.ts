import { expect, type Page } from '@playwright/test';
import { sampleOf } from '../support/sampleOf.ts';
import { test } from './fixtures.ts';
import { like, t } from './strings.ts';
import * as ui from './ui.ts';

test.use({ openDocks: [] });

const PHONE = { width: 390, height: 844 };

test('tabs that do not apply are hidden, and a stored one gives way to the Overview', async ({
  page,
}) => {
  const tabs = page.getByRole('tablist', { name: t('app.centre') }).getByRole('tab');
  await ui.openCluster(page);
  await ui.openTab(page, 'Slots');

  await ui.openPaused(page, 'watched', 3);
  const shared = ['Lag', 'Clients', 'Messages', 'Persistence'];
  await expect(tabs).toHaveText(['Overview', 'Sentinels', ...shared]);
  await expect(tabs.first()).toHaveAttribute('aria-selected', 'true');
  await ui.openPaused(page, 'plain', 2);
  await expect(tabs).toHaveText(['Overview', ...shared]);
});

test('rare faults are in a submenu, which works by keyboard and fits on a phone', async ({
  page,
}) => {
  const submenu = ui.menuItemOf(page, t('faults.rare'));
  const item = (name: string) => ui.menuItemOf(page, name);
  await ui.openCluster(page);
  await ui.clickNode(page, 'A');
  await ui.faultsOf(page).getByRole('button', { name: /^More/ }).press('Enter');
  await expect(item('Fill its disk')).toBeHidden();
  await submenu.press('ArrowRight');
  await expect(item('Fill its disk')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(ui.menuOf(page)).toHaveCount(0);

  await page.setViewportSize(PHONE);
  await ui.faultsOf(page).getByRole('button', { name: 'Faults' }).click();
  await submenu.click();
  await expect(item('Restore its disk')).toBeInViewport({ ratio: 1 });
  await page.keyboard.press('Escape');
  await expect(ui.menuOf(page)).toHaveCount(0);
  await ui.clickNode(page, 'B', 'right');
  await submenu.click();
  await expect(item('Fail DNS lookups after 5 s')).toBeInViewport({ ratio: 1 });
});

/** Returns the names of the controls that a notice overlaps. */
function coveredControls(page: Page): Promise<readonly string[]> {
  return ui.toastOf(page).evaluate((notice) => {
    const box = notice.getBoundingClientRect();
    return [...document.querySelectorAll('button, input, select, a, [role="slider"]')]
      .filter((control) => {
        const { left, right, top, bottom } = control.getBoundingClientRect();
        return left < box.right && right > box.left && top < box.bottom && bottom > box.top;
      })
      .map((control) => control.ariaLabel ?? control.textContent);
  });
}

const SIZES = [{ width: 1440, height: 900 }, { width: 1280, height: 720 }, PHONE];

for (const size of sampleOf(SIZES, 1))
  test(`the notice of a new branch covers no control at ${size.width} px`, async ({ page }) => {
    await page.setViewportSize(size);
    await ui.openCluster(page);
    await page.keyboard.press(',');
    await expect(ui.clockLabelOf(page)).toContainText('03.');
    await ui.killSelected(page, 'A');

    await expect(page.getByText(like('notices.branched'))).toBeInViewport({ ratio: 1 });
    await expect.poll(() => coveredControls(page)).toEqual([]);
  });
