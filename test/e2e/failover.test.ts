import { expect } from '@playwright/test';
import {
  chooseFault,
  clickNode,
  command,
  expectFailover,
  headlineBarOf,
  kill,
  nodeOf,
  leaveInspector,
  openCluster,
  openPage,
  play,
  rowOf,
  runUntil,
} from './controls.ts';
import { countCommits, test } from './fixtures.ts';

test('by the context menu: PFAIL, FAIL, election, promotion, and slots with a new owner', async ({
  page,
}) => {
  await openCluster(page);
  await clickNode(page, 'B', 'right');
  await page.getByRole('menuitem', { name: /^Kill/ }).click();
  await expect(rowOf(page, 'B')).toContainText('killed');
  await runUntil(page, 'promotion');

  await expectFailover(page, 'B');
  await expect(nodeOf(page, 'B/1')).toContainText(/master, 546\d slots, up/);
});

test('by the command palette, and it comes back as a replica', async ({ page }) => {
  await openCluster(page);
  await clickNode(page, 'C');
  await leaveInspector(page);
  await command(page, 'Kill');
  await expect(rowOf(page, 'C')).toContainText('killed');
  await runUntil(page, 'promotion');
  await expect(rowOf(page, 'C/1')).toContainText('master');

  await chooseFault(page, 'More faults', /^Restart R$/);
  await play(page);
  await expect(nodeOf(page, 'C')).toContainText('replica of C/1, up');
});

test('the key that a button shows does what the button says, with or without a selection', async ({
  page,
}) => {
  await openPage(page);
  await expect(headlineBarOf(page).getByRole('button', { name: 'Kill A K' })).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(nodeOf(page, 'A')).toHaveAttribute('aria-pressed', 'false');
  await expect(headlineBarOf(page).getByRole('button', { name: 'Kill A K' })).toBeVisible();
  await page.keyboard.press('k');

  // Escape has also closed the side panel.
  await page.getByRole('button', { name: 'Nodes', exact: true }).click();
  await expect(rowOf(page, 'A')).toContainText('killed');
});

test('a failover costs React few commits: what moves is drawn, not rendered', async ({ page }) => {
  await openCluster(page);
  await kill(page, 'A');
  // The count starts here, because the commits of the menu and of the prefetched dialogs depend on
  // the machine's load.
  await page.waitForFunction(() => performance.getEntriesByName('prefetched').length > 0);
  const commits = await countCommits(page, /A\/1\s*master/, () => play(page));

  await expect(rowOf(page, 'A/1')).toContainText('master');
  expect(commits).toBeGreaterThan(0);
  expect(commits).toBeLessThan(50);
});
