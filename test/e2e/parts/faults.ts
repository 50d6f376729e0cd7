/** The fault menus and the partition dialog. */
import { expect, type Locator, type Page } from '@playwright/test';
import { t } from '../strings.ts';
import { byExactName, byRole, chooseItem, menuOf } from './controls.ts';
import { nodeOf } from './picture.ts';
import { leaveInspector } from './sidePanel.ts';

export const killMenuButton = byExactName('button', t('faults.kill'));
export const killItem = byRole('menuitem', /^Kill/);
export const killAButton = byRole('button', /^Kill A/);
export const partitionMenuButton = byRole('button', /^Partition/);
export const chooseSidesItem = byRole('menuitem', 'Choose the sides…');
export const isolateSite2Item = byRole('menuitem', /^Isolate site 2/);
export const partitionDialogOf = byRole('dialog', 'Partition the network');
export const healButton = byRole('button', /^Heal/);
export const partitionButton = byExactName('button', 'Partition');

export const proposalOf = byRole('region', t('faults.proposal'));

/** Confirms the proposed partition, with the clients on the sides that it shows. */
export async function confirmPartition(page: Page): Promise<void> {
  await partitionButton(proposalOf(page)).click();
}

/** Chooses the side of the clients, or of one instance, in the partition dialog or a proposal. */
export async function chooseClientSide(
  form: Locator,
  clients: string,
  side: string,
): Promise<void> {
  await form.getByRole('group', { name: clients }).getByRole('button', { name: side }).click();
}

/** The fault menus. */
export function faultsOf(page: Page): Locator {
  return page.getByRole('toolbar', { name: 'Faults' });
}

/** Chooses an item of one of the fault menus. */
export async function chooseFault(
  page: Page,
  menu: string | RegExp,
  item: string | RegExp,
): Promise<void> {
  await faultsOf(page).getByRole('button', { name: menu }).click();
  await chooseItem(page, item);
  await expect(menuOf(page)).toBeHidden();
}

/** Selects a node and kills it by keyboard. */
export async function kill(page: Page, name: string): Promise<void> {
  await nodeOf(page, name).press('Enter');
  await expect(nodeOf(page, name)).toHaveAttribute('aria-pressed', 'true');
  await killSelected(page, name);
  await leaveInspector(page);
}

export async function killSelected(page: Page, name: string): Promise<void> {
  await page.keyboard.press('k');
  await expect(nodeOf(page, name)).toContainText('killed');
}
