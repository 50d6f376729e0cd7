/** Places and pauses instances of the clients, and follows a typed key in the picture. */
import { expect } from '@playwright/test';
import { axeOf } from './axeOf.ts';
import { cardOf, headlineOf, openCluster, play, type } from './controls.ts';
import { test } from './fixtures.ts';

test.describe(() => {
  test.use({ openDocks: [] });

  test('an instance can be paused, and placed on a side of a partition', async ({ page }) => {
    await openCluster(page);
    await page.getByTestId('clients').click();
    await page
      .getByRole('group', { name: 'Client instances' })
      .getByRole('button', { name: '2' })
      .click();
    await page.getByRole('button', { name: 'Pause client 2' }).click();
    await expect(headlineOf(page)).toContainText('Client 2 is paused');
    expect((await axeOf(page).analyze()).violations).toEqual([]);
    await page.getByRole('button', { name: 'Resume client 2' }).click();

    await page.getByRole('button', { name: /^Partition/ }).click();
    await page.getByRole('menuitem', { name: 'Choose the sides…' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByRole('checkbox', { name: 'A', exact: true }).check();
    await dialog.getByLabel('Client 1').selectOption('this');
    await dialog.getByLabel('Client 2').selectOption('other');
    await dialog.getByRole('button', { name: 'Partition', exact: true }).click();
    await expect(headlineOf(page)).toContainText('Some clients’ writes');
    await expect(page.getByTestId('band')).toHaveCount(2);

    await page.getByTestId('instance').first().press('Shift+ArrowDown');
    await expect(page.getByTestId('band').first()).toContainText(/no clients.*: A$/);
  });
});

test.describe(() => {
  test.use({ openDocks: ['console'] });

  test('the console explains a command, and the picture follows its key', async ({ page }) => {
    await openCluster(page);
    await type(page, 'help set');
    await expect(page.getByRole('log').getByText(/^.?SET key value/)).toBeVisible();
    await type(page, 'SET user:1 x');
    await play(page);

    await expect(page.getByTestId('slot-pin')).toContainText('10778');
    await expect(cardOf(page, 'B/1').getByTestId('stored-key')).toHaveText('user:1 x');
  });
});
