/** The side panel, with the node list, the inspector, the settings and the traffic. */
import { expect, type Locator, type Page } from '@playwright/test';
import { t } from '../strings.ts';
import { buttonOf, byExactName, byRole, bySelector, menuOf } from './controls.ts';
import { chooseInDeployment } from './topBar.ts';

export const sidePanelOf = bySelector('#node-panel');
export const moreViewsButton = byRole('button', /^(More views|更多视图)/);
export const closePanelButton = byExactName('button', t('app.closePanel'));
export const nodeListOf = byRole('navigation', 'Nodes');
export const nodeSearchOf = byRole('searchbox', 'Find a node');
export const inspectorOf = byExactName('region', 'Inspector');
export const keysPanelOf = byRole('tabpanel', 'Keys');
export const backControlOf = bySelector('[data-back]');
const settingsOf = byRole('region', 'Settings');
export const trafficButton = byRole('button', 'Change the traffic');
export const trafficOf = byExactName('region', 'Traffic');
export const requestsSlider = byRole('slider', 'Requests');
export const smallServersButton = byExactName('button', 'Small');

/** A node's line in the list of shards. */
export function rowOf(page: Page, name: string): Locator {
  return buttonOf(nodeListOf(page), new RegExp(`^${name} (was )?(master|replica)`));
}

/** Returns from the inspector to the node list, if the side panel is open. The node stays selected. */
export async function leaveInspector(page: Page): Promise<void> {
  const back = page.locator('#node-panel [data-back]');
  if (await back.isVisible()) await back.click();
}

/** Chooses a view or the node list in *More views*. */
export async function chooseInMoreViews(page: Page, name: string): Promise<void> {
  await moreViewsButton(page).click();
  await page.getByRole('menuitemcheckbox').filter({ hasText: name }).click();
  await expect(menuOf(page)).toHaveCount(0);
}

/** Opens the node list, or closes it. */
export function toggleNodeList(page: Page): Promise<void> {
  return chooseInMoreViews(page, t('shards.tab'));
}

export async function openSettings(page: Page): Promise<Locator> {
  await chooseInDeployment(page, /^Settings$/);
  await expect(menuOf(page)).toHaveCount(0);
  return settingsOf(page);
}
