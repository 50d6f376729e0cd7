import { expect, type Page } from '@playwright/test';
import { axeOf } from './axeOf.ts';
import { command, kill, listEvents, openCluster } from './controls.ts';
import { test } from './fixtures.ts';

const DIALOGS = [
  ['Partition the network…', 'Partition the network'],
  ['New deployment…', 'New deployment'],
  ['Share this run', 'Share this run'],
  ['Help and shortcuts', 'Help'],
] as const;

/** @param part a selector; everything outside it has already been checked */
async function findingsIn(page: Page, part: string, hasOnlyColours: boolean): Promise<string[]> {
  const axe = axeOf(page).include(part);
  if (hasOnlyColours) axe.withRules(['color-contrast']);
  const { violations } = await axe.analyze();
  return violations.map(({ id, nodes }) => `${id}: ${nodes.map((node) => node.html).join(' ')}`);
}

/**
 * Runs axe on the whole page once, and then only on the parts that change: each dialog and the
 * command palette. `tabLayout.test.ts` checks the other tabs.
 */
async function findingsEverywhere(page: Page, hasOnlyColours: boolean): Promise<string[]> {
  await openCluster(page);
  await kill(page, 'B');
  await listEvents(page);
  const found = await findingsIn(page, 'body', hasOnlyColours);
  for (const [name, title] of DIALOGS) {
    await command(page, name);
    await expect(page.getByRole('dialog', { name: title })).toBeVisible();
    found.push(...(await findingsIn(page, '[role="dialog"]', hasOnlyColours)));
    await page.keyboard.press('Escape');
    await expect(page.getByRole('dialog')).toBeHidden();
  }
  await page.keyboard.press('Control+k');
  await expect(page.getByRole('combobox', { name: 'Commands' })).toBeVisible();
  return [...found, ...(await findingsIn(page, '[role="dialog"]', hasOnlyColours))];
}

test('axe finds nothing on the Overview or in a dialog', async ({ page }) => {
  expect(await findingsEverywhere(page, false)).toEqual([]);
});

test.describe('in the dark theme', () => {
  test.use({ colorScheme: 'dark' });

  test('axe finds no poor contrast on the Overview or in a dialog', async ({ page }) => {
    expect(await findingsEverywhere(page, true)).toEqual([]);
  });
});
