/** Places and pauses instances of the clients, and follows a typed key in the picture. */
import { expect } from '@playwright/test';
import { runOf } from '../support/pairs/pairBench.ts';
import { applicationLink } from './applicationLink.ts';
import { axeOf } from './axeOf.ts';
import { test } from './fixtures.ts';
import * as ui from './ui.ts';

test.describe(() => {
  test.use({ openDocks: [] });

  test('an instance can be paused, and placed on a side of a partition', async ({ page }) => {
    await ui.openCluster(page);
    await ui.clientsOf(page).click();
    await page
      .getByRole('group', { name: 'Client instances' })
      .getByRole('button', { name: '2' })
      .click();
    await page.getByRole('button', { name: 'Pause client 2' }).click();
    await expect(ui.headlineOf(page)).toContainText('Client 2 is paused');
    expect((await axeOf(page).analyze()).violations).toEqual([]);
    await page.getByRole('button', { name: 'Resume client 2' }).click();

    await ui.partitionMenuButton(page).click();
    await ui.chooseSidesItem(page).click();
    const dialog = ui.dialogOf(page);
    await dialog.getByRole('checkbox', { name: 'A', exact: true }).check();
    await ui.chooseClientSide(dialog, 'Client 1', 'This side');
    await ui.chooseClientSide(dialog, 'Client 2', 'Other side');
    await ui.partitionButton(dialog).click();
    await expect(ui.headlineOf(page)).toContainText(/On client \d, writes/);
    await expect(ui.bandsOf(page)).toHaveCount(2);

    await ui.instancesOf(page).first().press('Shift+ArrowDown');
    await expect(ui.bandsOf(page).last()).toContainText(/no clients.*: A$/);
  });

  test('a proposed partition shows the clients’ sides, and Escape or Enter ends it @costly', async ({
    page,
  }) => {
    await ui.openPage(page, applicationLink(runOf([], 'sites 3; client-sites 1 2 3').setup, 5, []));
    await expect.poll(() => ui.clockOf(page)).toBe(5);
    const proposal = ui.proposalOf(page);
    const chosen = proposal.getByRole('button', { pressed: true });
    await ui.nodeOf(page, 'A').press('Enter');

    await page.keyboard.press('x');
    await expect(chosen).toHaveText(['Both sides', 'Side 2', 'Side 2']);
    expect((await axeOf(page).analyze()).violations).toEqual([]);
    await page.keyboard.press('Escape');
    await expect(proposal).toBeHidden();
    await expect(ui.nodeOf(page, 'A')).toBeFocused();

    await page.keyboard.press('x');
    await ui.chooseClientSide(proposal, 'Client 1', 'Side 1');
    await page.keyboard.press('Enter');
    await expect(proposal).toBeHidden();
    await ui.partitionMenuButton(page).click();
    await ui.chooseSidesItem(page).click();
    await expect(ui.dialogOf(page)).toContainText('A (with client 1) ✕');
  });
});

test.describe(() => {
  test.use({ openDocks: ['console'] });

  test('the console explains a command, and the picture follows its key @costly', async ({
    page,
  }) => {
    await ui.openCluster(page);
    await ui.type(page, 'help set');
    await expect(page.getByRole('log').getByText(/^.?SET key value/)).toBeVisible();
    await ui.type(page, 'SET user:1 x');
    await ui.play(page);

    await expect(page.getByTestId('lane-slots').nth(1).getByTestId('lane-pin')).toBeVisible();
    await expect(ui.storedKeysOf(ui.cardOf(page, 'B/1'))).toHaveText('user:1 x');
  });
});
