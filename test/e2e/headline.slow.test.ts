import { expect } from '@playwright/test';
import { test, WITH_CONSOLE } from './fixtures.ts';
import { A_REPLACED, like, t } from './strings.ts';
import * as ui from './ui.ts';

test.use(WITH_CONSOLE);

test('following the suggestions kills a master, restores it and demonstrates lost writes', async ({
  page,
}) => {
  await ui.openCluster(page);
  const headline = ui.headlineOf(page);

  await ui.killAButton(ui.headlineBarOf(page)).click();
  await ui.playFast(page);
  await expect(headline).toContainText(A_REPLACED);
  await expect(ui.headlineBarOf(page)).toContainText(t('headline.loseWrite'));
  await ui.chooseHeadlineAction(page, 'Restart A');
  await page.mouse.move(0, 0);
  await expect(headline).toContainText(t('headline.rejoined', { name: 'A', master: 'A/1' }));
  await ui.headlineBarOf(page).getByRole('button', { name: 'Isolate B' }).click();
  await ui.confirmPartition(page);
  await page.mouse.move(0, 0);
  await expect(headline).toContainText(t('headline.oldMasterRejects', { name: 'B' }));
  const heal = ui.headlineBarOf(page).getByRole('button', { name: 'Heal the network' });
  await expect(heal).toHaveAccessibleDescription(/loses \d+ writes/);
  await heal.click();
  await ui.showLossChart(page);

  await expect(page.getByRole('tabpanel').getByText(t('clients.lossMinorityMaster'))).toBeVisible();
});

test('three suggestions turn empty nodes into a cluster, and the console shows their commands', async ({
  page,
}) => {
  await ui.openRunning(page);
  await ui.command(page, 'Scenario: Separate nodes');

  await ui
    .headlineBarOf(page)
    .getByRole('button', { name: t('headline.offerMeet') })
    .click();
  await expect(ui.replies(page)).toContainText('CLUSTER MEET 10.0.0.1 7000');
  await ui.headlineBarOf(page).getByRole('button', { name: 'Assign slots' }).click();
  await ui.headlineBarOf(page).getByRole('button', { name: 'Add replicas' }).click();

  await expect(ui.killAButton(ui.headlineBarOf(page))).toBeVisible();
  await expect(ui.rowOf(page, 'F')).toContainText('replica');
});

test('after a typed --cluster create, the headline moves on and each command has its reply', async ({
  page,
}) => {
  await ui.openRunning(page);
  await ui.command(page, 'Scenario: Separate nodes');
  await expect(ui.headlineOf(page)).toContainText(t('headline.forming_alone'));
  const addresses = [1, 2, 3, 4, 5, 6].map((host) => `10.0.0.${host}:${6_999 + host}`).join(' ');

  await ui.type(page, `redis-cli --cluster create ${addresses} --cluster-replicas 1`);
  await ui.expectReply(page, 'yes', 'All 16384 slots covered');
  await expect(ui.killAButton(ui.headlineBarOf(page))).toBeVisible();
  for (const line of ['set foo bar', 'ping', 'dbsize', 'get foo']) await ui.type(page, line);

  await expect(ui.ownClientOf(page)).toContainText(
    t('you.replied', { command: 'get foo', reply: '"bar"' }),
  );
});

test('by keyboard one suggestion leads to the next', async ({ page }) => {
  await ui.openCluster(page);
  const headline = ui.headlineOf(page);

  await ui.killAButton(ui.headlineBarOf(page)).press('Enter');
  await page.keyboard.press('Space');
  const next = ui.loseWriteButton(ui.headlineBarOf(page));
  await expect(headline).toContainText(like('headline.replacedAfter'));
  // Suggestions come and go until the cluster has converged.
  await ui.waitForClock(page, 10);
  await page.keyboard.press('Space');
  await expect(ui.playButton(page)).toBeVisible();
  await expect(next).toBeVisible();
  await expect(ui.headlineBarOf(page)).toBeFocused();
  const buttons = await ui.headlineBarOf(page).getByRole('button').allInnerTexts();
  const presses = buttons.findIndex((text) => text.startsWith(t('headline.loseWrite'))) + 1;
  for (let count = 0; count < presses; count++) await page.keyboard.press('Tab');
  await expect(next).toBeFocused();
});
