/** The top bar, its menus and the search. */
import { expect, type Locator, type Page } from '@playwright/test';
import { t } from '../strings.ts';
import { byExactName, byRole, chooseItem, menuOf, press, topBarOf } from './controls.ts';
import { runNameOf } from './playback.ts';

export const learnButton = byExactName('button', 'Learn');
export const moreButton = byExactName('button', t('topbar.more'));
export const shareButton = byExactName('button', t('topbar.share'));
export const testButton = byExactName('button', t('topbar.place_test'));
export const playgroundButton = byExactName('button', t('topbar.playground'));
export const experimentButton = byRole('button', /^Experiment/);
export const presentButton = byExactName('button', t('topbar.presentShort'));
export const deploymentButton = byRole('button', /^Deployment:/);
export const undoButton = byRole('button', /^Undo/);
export const searchField = byRole('combobox', 'Search');
export const learnSheetOf = byExactName('dialog', 'Learn');

/** Runs a command of the command palette. */
export async function command(page: Page, name: string): Promise<void> {
  await search(page, name);
  await page.getByRole('option').filter({ hasText: name }).first().click();
  await expect(searchField(page)).toBeHidden();
}

/** Opens a built-in scenario from the search. */
export async function chooseRun(page: Page, name: string): Promise<void> {
  await search(page, name);
  // Building the index would otherwise block the page during the scenario's first seconds.
  await expect(page.getByText('Searching the guide')).toBeHidden();
  await page
    .getByRole('option', { name: `Scenario: ${name}` })
    .first()
    .click();
  await expect(runNameOf(page)).toContainText(name);
}

/** Chooses an item of the top bar's last menu. */
export async function chooseMore(page: Page, item: string): Promise<void> {
  await press(topBarOf(page), /^(More|更多)$/);
  await menuOf(page).getByText(item, { exact: true }).click();
  await expect(menuOf(page)).toBeHidden();
}

/** Returns the seed of the open run, as shown in the top bar's More menu. */
export async function seedOf(page: Page): Promise<string> {
  await moreButton(topBarOf(page)).click();
  const [, seed = ''] = /Seed (\d+)/.exec(await menuOf(page).innerText()) ?? [];
  await page.keyboard.press('Escape');
  await expect(menuOf(page)).toBeHidden();
  return seed;
}

/** Opens Learn with its button. */
export async function openLearn(page: Page): Promise<Locator> {
  await learnButton(topBarOf(page)).click();
  const sheet = learnSheetOf(page);
  await expect(sheet).toBeVisible();
  return sheet;
}

/** Opens a tab of Learn, whose name may be followed by the learner's progress. */
export function openLearnTab(page: Page, name: string): Promise<void> {
  return press(learnSheetOf(page).getByRole('navigation', { name: 'Learn' }), name);
}

/** Chooses an item of the deployment's menu. */
export async function chooseInDeployment(page: Page, name: string | RegExp): Promise<void> {
  await deploymentButton(topBarOf(page)).click();
  await chooseItem(page, name);
}

/** Replays the run on the server with this label, such as `Valkey 9.1`. */
export async function chooseServer(page: Page, label: string): Promise<void> {
  await chooseInDeployment(page, /^Server:/);
  await page.getByRole('menuitemcheckbox', { name: new RegExp(`^\\W*${label}`) }).click();
  await expect(menuOf(page)).toHaveCount(0);
}

/** Chooses an item of the *New* submenu. */
export async function chooseNew(page: Page, name: string): Promise<void> {
  await chooseInDeployment(page, /^New$/);
  await chooseItem(page, name);
}

export async function openSavedRuns(page: Page): Promise<Locator> {
  await chooseInDeployment(page, 'Your runs…');
  return page.getByRole('dialog', { name: 'Your runs' });
}

export function openSearch(page: Page): Promise<void> {
  return page.keyboard.press('Control+k');
}

export async function search(page: Page, text: string): Promise<void> {
  await openSearch(page);
  await searchField(page).fill(text);
}
