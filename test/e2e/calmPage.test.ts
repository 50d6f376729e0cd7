import { expect, type Page } from '@playwright/test';
import { sampleOf } from '../support/sampleOf.ts';
import { test } from './fixtures.ts';
import { like, t } from './strings.ts';
import * as ui from './ui.ts';

test.use({ openDocks: [] });

const PHONE = { width: 390, height: 844 };

const CONTROLS =
  'button, a[href], input, select, textarea, summary, [role="button"], [role="slider"], [role="separator"][tabindex]';

/** The controls that the design allows around the picture. The picture has one for each node, and a few of its own. */
const BUDGET = { topBar: 11, headline: 3, row: 10, player: 4 };

/** Returns the names of the controls on the screen, outside the picture. */
function listControls(page: Page): Promise<readonly string[]> {
  return page
    .locator(CONTROLS)
    .filter({ visible: true })
    .evaluateAll((all) =>
      all
        .filter(
          (one) => one.closest('[data-view]') === null && one.getBoundingClientRect().bottom > 0,
        )
        .map((one) => one.ariaLabel ?? one.textContent),
    );
}

/** Returns the left and top edges of the controls in the top bar and in the row of actions, by name. */
function locateControls(page: Page): Promise<Record<string, string>> {
  return page
    .locator('header, [role="toolbar"][aria-label="Faults"], [data-views]')
    .locator('button, input')
    .evaluateAll((all) =>
      Object.fromEntries(
        all.map((one) => {
          const { x, y } = one.getBoundingClientRect();
          return [one.ariaLabel ?? one.textContent, `${x} ${y}`];
        }),
      ),
    );
}

/** Waits for the parts that load after the first paint. */
async function openWholePage(page: Page): Promise<void> {
  await ui.openCluster(page);
  await expect(ui.buttonOf(page, 'Follow one write')).toBeVisible();
  await expect(ui.delaySliderOf(page)).toBeVisible();
  await expect(ui.cursorOf(page)).toBeVisible();
  await page.evaluate(() => document.fonts.ready);
}

test('the first screen keeps its budget of controls, and an election adds at most five', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1440, height: 900 });
  await openWholePage(page);
  const first = await listControls(page);
  const budget = Object.values(BUDGET).reduce((sum, count) => sum + count);
  expect(first.length, first.join(', ')).toBeLessThanOrEqual(budget);

  await ui.killAButton(page).click();
  // The election begins when A is marked as FAIL.
  await ui.runUntil(page, 'FAIL');
  await expect(ui.undoButton(page)).toBeVisible();
  const later = await listControls(page);
  expect(later.length, later.join(', ')).toBeLessThanOrEqual(first.length + 5);
});

for (const width of sampleOf([1366, 1100, 920], 1))
  test(`a partition moves no control at ${width} px, and Heal stays during the split brain @costly`, async ({
    page,
  }) => {
    const heal = ui.healButton(ui.faultsOf(page));
    await page.setViewportSize({ width, height: 650 });
    await openWholePage(page);
    const before = await locateControls(page);
    await expect(heal).toBeHidden();

    await ui.chooseFault(page, /^Partition/, /^Isolate A, with clients/);
    await expect(heal).toBeInViewport({ ratio: 1 });
    await ui.runUntil(page, 'promotion');
    expect(await locateControls(page)).toMatchObject(before);
    await heal.click();
    await expect(heal).toBeHidden();
  });

test('a phone shows the modes and Learn, and Heal appears beside Faults', async ({ page }) => {
  await page.setViewportSize(PHONE);
  await ui.openCluster(page);
  for (const name of ['Replication', 'Sentinel', 'Cluster', 'Learn', 'Faults', 'Delay', 'Views'])
    await expect(ui.buttonOf(page, name)).toBeInViewport({ ratio: 1 });
  const views = await ui.viewsButton(page).boundingBox();

  await ui.chooseFault(page, 'Faults', /^Isolate A(?!,)/);

  await expect(ui.healButton(ui.faultsOf(page))).toBeInViewport({ ratio: 1 });
  await expect(ui.undoButton(page)).toBeInViewport({ ratio: 1 });
  expect(await ui.viewsButton(page).boundingBox()).toEqual(views);
});

test('the search opens what the first screen has only in menus @costly', async ({ page }) => {
  await ui.openCluster(page);
  await ui.command(page, t('help.paletteShow', { name: 'Nodes' }));
  await expect(ui.nodeListOf(page)).toBeVisible();
  await ui.command(page, 'Legend');
  await expect(page.getByTestId('legend')).toBeVisible();
});

test('the top bar’s last menu also opens the settings @costly', async ({ page }) => {
  await ui.openCluster(page);
  await ui.chooseMore(page, t('settings.tab'));
  await expect(page.getByRole('region', { name: t('settings.tab') })).toBeVisible();
});

test('redis-cli opens on a running node after its own was killed @costly', async ({ page }) => {
  await ui.openAfterKill(page, 'A', 12);
  await expect(ui.headlineOf(page)).toContainText('A/1 replaced A');

  await ui.consoleButton(page).click();

  await expect(ui.endpointField(page).locator('option:checked')).toContainText('A/1');
});

test('tabs that do not apply are hidden, and a stored one gives way to the Overview @costly', async ({
  page,
}) => {
  const tabs = page.getByRole('tablist', { name: t('app.centre') }).getByRole('tab');
  await ui.openCluster(page);
  await ui.openTab(page, 'Slots');

  await ui.openPaused(page, 'watched', 3);
  await expect(tabs).toHaveText(['Overview', 'Sentinels', 'Lag']);
  await expect(tabs.first()).toHaveAttribute('aria-selected', 'true');
  await ui.openPaused(page, 'plain', 2);
  await expect(tabs).toHaveText(['Overview', 'Lag']);
});

test('rare faults are in a submenu, which works by keyboard and fits on a phone @costly', async ({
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
