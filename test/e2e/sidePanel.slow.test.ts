/** The side panel holds the node list or the inspector, above redis-cli. */
import { expect, type Locator } from '@playwright/test';
import { axeOf } from './axeOf.ts';
import { test } from './fixtures.ts';
import { t } from './strings.ts';
import * as ui from './ui.ts';

test.use({ openDocks: [], viewport: { width: 1280, height: 720 } });

test('a click on a node opens only its inspector, which Esc or a button closes', async ({
  page,
}) => {
  await ui.openCluster(page);
  await ui.clickNode(page, 'B');
  await expect(ui.inspectorOf(page).getByRole('heading', { name: 'B', exact: true })).toBeVisible();
  await expect(ui.nodeListOf(page)).toBeHidden();
  expect((await page.getByRole('tabpanel', { name: 'Overview' }).boundingBox())?.x).toBeLessThan(
    24,
  );
  expect((await axeOf(page).include('#node-panel').analyze()).violations).toEqual([]);

  await page.keyboard.press('Escape');
  await expect(ui.sidePanelOf(page)).toBeHidden();
  await expect(ui.nodeOf(page, 'B')).toHaveAttribute('aria-pressed', 'false');

  await ui.clickNode(page, 'C');
  await ui.closePanelButton(page).click();
  await expect(ui.sidePanelOf(page)).toBeHidden();
  await expect(ui.moreViewsButton(page)).toBeFocused();
});

test('the keyboard moves between the list and the inspector, and View stays available', async ({
  page,
}) => {
  await ui.openCluster(page);
  await ui.toggleNodeList(page);
  await ui.rowOf(page, 'C/1').press('Enter');
  await expect(ui.inspectorOf(page).getByRole('heading', { name: 'C/1' })).toBeVisible();
  await expect(ui.buttonOf(page, t('app.allNodes'))).toBeFocused();
  const view = page.getByRole('combobox', { name: t('app.seenBy') });
  await expect(view).toBeVisible();

  await page.keyboard.press('Enter');
  await expect(ui.inspectorOf(page)).toBeHidden();
  await expect(ui.rowOf(page, 'C/1')).toBeFocused();
  await expect(view).toBeVisible();
});

test('with redis-cli open, the list, the inspector and the replies all have room', async ({
  page,
}) => {
  await ui.openCluster(page);
  await ui.toggleNodeList(page);
  await ui.consoleButton(page).click();
  await expect(ui.rowOf(page, 'C/1')).toBeInViewport({ ratio: 1 });

  await ui.rowOf(page, 'A').click();
  const heightOf = async (part: Locator) => (await part.boundingBox())?.height ?? 0;
  // These heights hold 15 and 10 lines of monospaced text.
  expect(await heightOf(ui.inspectorOf(page).getByRole('tabpanel'))).toBeGreaterThan(255);
  expect(await heightOf(page.getByRole('region', { name: 'Terminal 1' }))).toBeGreaterThan(170);
});
