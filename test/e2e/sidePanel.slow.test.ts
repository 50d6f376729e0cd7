/** The side panel holds the node list or the inspector, above redis-cli. */
import { expect, type Locator, type Page } from '@playwright/test';
import { axeOf } from './axeOf.ts';
import { clickNode, nodeOf, openCluster, rowOf } from './controls.ts';
import { test } from './fixtures.ts';
import { t } from './strings.ts';

test.use({ openDocks: [], viewport: { width: 1280, height: 720 } });

const inspectorOf = (page: Page): Locator => page.getByRole('region', { name: 'Inspector' });
const listOf = (page: Page): Locator => page.getByRole('navigation', { name: 'Nodes' });
const buttonOf = (page: Page, name: string): Locator =>
  page.getByRole('button', { name, exact: true });

test('a click on a node opens only its inspector, which Esc or a button closes', async ({
  page,
}) => {
  await openCluster(page);
  await clickNode(page, 'B');
  await expect(inspectorOf(page).getByRole('heading', { name: 'B', exact: true })).toBeVisible();
  await expect(listOf(page)).toBeHidden();
  expect((await page.getByRole('tablist', { name: 'Views' }).boundingBox())?.x).toBeLessThan(24);
  expect((await axeOf(page).include('#node-panel').analyze()).violations).toEqual([]);

  await page.keyboard.press('Escape');
  await expect(page.locator('#node-panel')).toBeHidden();
  await expect(nodeOf(page, 'B')).toHaveAttribute('aria-pressed', 'false');

  await clickNode(page, 'C');
  await buttonOf(page, t('app.closePanel')).click();
  await expect(page.locator('#node-panel')).toBeHidden();
  await expect(buttonOf(page, 'Nodes')).toBeFocused();
});

test('the keyboard moves between the list and the inspector, and View stays available', async ({
  page,
}) => {
  await openCluster(page);
  await buttonOf(page, 'Nodes').click();
  await rowOf(page, 'C/1').press('Enter');
  await expect(inspectorOf(page).getByRole('heading', { name: 'C/1' })).toBeVisible();
  await expect(buttonOf(page, t('app.allNodes'))).toBeFocused();
  const view = page.getByRole('combobox', { name: t('app.seenBy') });
  await expect(view).toBeVisible();

  await page.keyboard.press('Enter');
  await expect(inspectorOf(page)).toBeHidden();
  await expect(rowOf(page, 'C/1')).toBeFocused();
  await expect(view).toBeVisible();
});

test('with redis-cli open, the list, the inspector and the replies all have room', async ({
  page,
}) => {
  await openCluster(page);
  await buttonOf(page, 'Nodes').click();
  await buttonOf(page, 'redis-cli').click();
  await expect(rowOf(page, 'C/1')).toBeInViewport({ ratio: 1 });

  await rowOf(page, 'A').click();
  const heightOf = async (part: Locator) => (await part.boundingBox())?.height ?? 0;
  // These heights hold 16 and 10 lines of monospaced text.
  expect(await heightOf(inspectorOf(page).getByRole('tabpanel'))).toBeGreaterThan(270);
  expect(await heightOf(page.getByRole('region', { name: 'Terminal 1' }))).toBeGreaterThan(170);
});
