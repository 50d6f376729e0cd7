/**
 * Tests the topology, the node list and the status line of a cluster too large to label every node.
 */
import { expect, type Page } from '@playwright/test';
import { axeOf } from './axeOf.ts';
import { test } from './fixtures.ts';
import { t } from './strings.ts';
import * as ui from './ui.ts';

/** Opens a cluster of 33 shards with two nodes each. */
async function openLargeCluster(page: Page, sites = 3): Promise<void> {
  await ui.openPage(page);
  await ui.command(page, 'New deployment…');
  const form = ui.setupFormOf(page);
  await ui.mastersField(form).fill('33');
  await ui.networkSectionOf(form).click();
  await ui.sitesField(form).fill(String(sites));
  await ui.startButton(form).click();
  await expect(
    page.getByRole('main').getByRole('button', { name: `Site 3 ${Math.ceil(33 / sites)} masters` }),
  ).toBeVisible();
}

/**
 * In a large cluster the partition dialog takes sites and node names, instead of showing a checkbox
 * for each node.
 */
async function cutSelectedSite(page: Page): Promise<void> {
  await ui.chooseFault(page, 'Partition the network', 'Choose the sides…');
  const dialog = ui.partitionDialogOf(page);
  await expect(dialog.getByLabel('Selected: Site 3')).toBeChecked();
  await dialog.getByLabel('More nodes').fill('A zebra');
  await expect(dialog).toContainText(t('large.partitionUnknown', { name: 'zebra' }));
  await dialog.getByLabel('More nodes').fill('A');
  await expect(dialog).toContainText(t('large.partitionCount', { count: 23, all: 66 }));
  await dialog.getByLabel('More nodes').clear();
  await ui.partitionButton(dialog).click();
}

test('with a site partitioned and a master killed, the page names the shard that needs manual action', async ({
  page,
}) => {
  await openLargeCluster(page);
  const list = ui.nodeListOf(page);
  const detail = page.getByRole('region', { name: 'Shard detail' });
  await expect(ui.nodesOf(page)).toHaveCount(1);

  await list.getByRole('button', { name: 'Site 3 22 nodes' }).click();
  await cutSelectedSite(page);
  await ui.speedUp(page);
  await expect(ui.headlineOf(page)).toContainText(
    `${t('large.site_cut', { first: 'Site 3' })}; ${t('large.allReplaced', { count: 11 })}`,
    {
      timeout: 90_000,
    },
  );
  await ui.pause(page);
  await expect(list.getByRole('heading', { name: 'Recent failovers 11' })).toBeVisible();

  // Slot 600 belongs to B, whose replica is in site 3.
  const search = ui.nodeSearchOf(list);
  await search.fill('600');
  await expect(list.getByRole('button', { name: 'B slot 600' })).toBeVisible();
  await search.press('Enter');
  await page.keyboard.press('k');
  await expect(ui.headlineOf(page)).toContainText(t('large.stuck', { names: 'B' }));
  await expect(list.getByRole('button', { name: 'B no replica reaches a majority' })).toBeVisible();
  await expect(detail).toContainText(t('headline.brief_apart'));
  const axe = axeOf(page).include('main').include('nav');
  expect((await axe.analyze()).violations.map(({ id }) => id)).toEqual([]);

  await ui.nodeOf(page, 'B').focus();
  await page.keyboard.press('ArrowRight');
  await expect(ui.nodeOf(page, 'C')).toBeFocused();
  await expect(ui.nodeOf(page, 'C')).toContainText('replaced master');

  // Zooming keeps the node under the pointer in place, and moves the other nodes away from it.
  const [b, c] = [await ui.centreOf(page, 'B'), await ui.centreOf(page, 'C')];
  await page.mouse.move(b.x, b.y);
  await page.mouse.wheel(0, -240);
  await expect.poll(async () => (await ui.centreOf(page, 'C')).x).toBeGreaterThan(c.x + 100);
  await page.mouse.click(b.x, b.y);
  await ui.leaveInspector(page);
  await expect(detail).toContainText(t('large.detail_stuck', { name: 'B' }));

  await ui.nodeOf(page, 'B').press('r');
  await expect(list.getByRole('heading', { name: 'Needs attention', exact: true })).toBeVisible();
});

test('the shards of the selected nodes are shown beside the dots', async ({ page }) => {
  await openLargeCluster(page);
  const shown = page.locator('[data-card]');
  await expect(shown).toHaveCount(2);

  await page.getByRole('main').getByRole('button', { name: 'Site 3 11 masters' }).click();
  await expect(shown).toHaveCount(8);
  for (const name of ['C', 'F', 'I', 'L/1']) await expect(ui.cardOf(page, name)).toBeVisible();

  await page.keyboard.press('Escape');
  await expect(shown).toHaveCount(2);
  await expect(ui.cardOf(page, 'A')).toBeVisible();
});

test('five sites keep their counts in a small window, and on a phone an empty detail view takes little height', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await openLargeCluster(page, 5);
  const head = page.getByRole('main').getByRole('button', { name: 'Site 1 7 masters' });
  await expect(head.locator('span')).toBeInViewport({ ratio: 0.9 });

  await page.setViewportSize({ width: 390, height: 700 });
  const hint = page.getByText(t('large.hint'));
  await expect.poll(async () => (await hint.boundingBox())?.height).toBeLessThanOrEqual(34);
});

test('failure detection is shown as groups of nodes, which expand to single rows', async ({
  page,
}) => {
  await openLargeCluster(page);
  const list = ui.nodeListOf(page);
  await list.getByRole('button', { name: 'Site 3 22 nodes' }).click();
  await page.keyboard.press('x');
  await ui.confirmPartition(page);
  // Escape clears the selection, and closes the side panel.
  await page.keyboard.press('Escape');
  await ui.toggleNodeList(page);
  const column = page.getByRole('region', { name: t('gossip.whoWhom') });
  await expect(column).toHaveText(
    /44 nodes report:Site 3 is FAIL22 nodes report:the rest is PFAIL$/,
    {
      timeout: 90_000,
    },
  );
  await ui.pause(page);

  await column.getByRole('button', { name: '22 nodes report:' }).click();
  const beliefs = ui.gossipPanelOf(page);
  await expect(beliefs).toContainText(t('gossip.rows', { count: 22 }));
  await ui.press(beliefs, 'C');
  await expect(beliefs.getByRole('group', { name: 'Marked PFAIL by C 44' })).toBeVisible();
  await expect(
    beliefs.getByRole('group', {
      name: `${t('gossip.heldBy', { name: 'C', verdict: 'FAIL' })} 44`,
    }),
  ).toBeVisible();
  const axe = axeOf(page).include('main');
  expect((await axe.analyze()).violations.map(({ id }) => id)).toEqual([]);
});
