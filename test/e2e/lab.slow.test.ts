import { expect } from '@playwright/test';
import { LAB_RECIPES } from '../../src/content/scenarios/labRecipes.ts';
import { test } from './fixtures.ts';
import { t } from './strings.ts';
import * as ui from './ui.ts';

test('a recipe builds a cluster that fails over, and is not red once it is shut down', async ({
  page,
}) => {
  const terminal = await ui.openLab(page);
  const headline = ui.headlineBarOf(page);
  const picture = ui.pictureOf(page);
  await expect(headline).toContainText('No server is running in this lab yet');
  await page.getByRole('button', { name: 'Create a cluster' }).click();
  await ui.speedUp(page);
  await expect(picture.getByText('in sync')).toHaveCount(3);

  await ui.enter(terminal, 'sleep 10; redis-cli -p 7002 shutdown');
  await expect(headline).toContainText('replaced 7002 as master');
  await expect(picture).not.toHaveAttribute('data-harmless');

  await ui.enter(terminal, 'pkill redis-server');
  await expect(headline).toContainText('No server is running.');
  await expect(picture).toHaveAttribute('data-harmless');

  await ui.enter(terminal, 'redis-server');
  await page.getByRole('button', { name: 'Add traffic' }).click();
  await expect(picture).toContainText(/[1-9]\d+ replies a second/);
  await expect(page.getByText('Manual action')).toHaveCount(0);
});

test('the side panels of an empty lab open', async ({ page }) => {
  await ui.openLab(page);
  await ui.openSettings(page);
  await expect(page.getByText('A change applies to the existing nodes.')).toBeVisible();
  await ui.toggleNodeList(page);
  await expect(page.getByText('A change applies to the existing nodes.')).toBeHidden();
  await expect(page.getByText('internal error')).toHaveCount(0);
});

test('Test has no table for an empty lab, and then tests the deployment that was built', async ({
  page,
}) => {
  const terminal = await ui.openLab(page);
  const sheet = ui.testPageOf(page);
  const open = ui.testButton(page);
  await open.click();
  await expect(sheet.getByText(t('test.noTable_notInService'))).toBeVisible();
  await ui.backButton(sheet).click();

  await ui.speedUp(page);
  await ui.enter(terminal, LAB_RECIPES.sentinel);
  await ui.expectOutput(terminal, /OK 3 usable Sentinels/);
  await open.click();
  const killed = sheet.getByRole('row', { name: /^.?6379.? is killed/ });
  await expect(killed.getByRole('cell').last()).toContainText(/\d s/);
  await expect(sheet.getByText(/No failure in the table restarts 6379 and 6380/)).toBeVisible();
});

test('the diagnosis names the typed line that stopped the writes', async ({ page }) => {
  const terminal = await ui.openFastLab(page);
  const line = 'redis-cli config set min-replicas-to-write 2';
  await ui.enter(terminal, `${LAB_RECIPES.replica}\n${line}`);
  await ui.whyButton(page).click();
  await expect(page.getByText(`“${line}” was typed in terminal 1`).first()).toBeVisible();
});
