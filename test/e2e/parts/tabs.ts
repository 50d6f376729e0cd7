/** The tabs and their panels. */
import type { Locator, Page } from '@playwright/test';
import { t } from '../strings.ts';
import {
  byExactName,
  byRole,
  byTestId,
  chooseItem,
  closeDialog,
  dialogOf,
  type Scope,
} from './controls.ts';
import { chooseInMoreViews, moreViewsButton, sidePanelOf } from './sidePanel.ts';
import { command } from './topBar.ts';

export const viewsButton = byRole('button', /^(Views|视图)$/);
export const gossipPanelOf = byExactName('region', 'Gossip');
export const slotsPanelOf = byRole('region', 'Slots');
export const slotChartOf = byTestId('slot-chart');
export const slotPinOf = byTestId('slot-pin');
export const migrationOf = byTestId('migration');
export const migrationTargetOf = byTestId('migration-target');
export const backlogPinOf = byTestId('backlog-pin');
export const syncTransferOf = byTestId('sync-transfer');
export const ledgerOf = byTestId('ledger');
export const lostWritesOf = byTestId('lost');
export const rebalanceButton = byRole('button', 'Rebalance all masters');

export function tabOf(scope: Scope, name: string): Locator {
  return scope.getByRole('tab', { name });
}

/** The views that are in *More views*, and have no tab. */
export const MENU_VIEWS = {
  clients: 'Clients',
  messages: 'Messages',
  disk: 'Persistence',
} as const;

export function openTab(scope: Scope, name: string): Promise<void> {
  const isInMenu = 'goto' in scope && Object.values<string>(MENU_VIEWS).includes(name);
  return isInMenu ? chooseInMoreViews(scope, name) : tabOf(scope, name).click();
}

/** Chooses the cards' subject by the name of its item. */
export async function chooseSubject(page: Page, name: string): Promise<void> {
  await moreViewsButton(page).click();
  await chooseItem(page, t('overview.subject'));
  await page.getByRole('menuitemcheckbox', { name }).click();
}

/** Switches views through the menu that replaces the tabs on a phone. */
export async function showView(page: Page, name: string): Promise<void> {
  await viewsButton(page).click();
  await page.getByRole('menuitemcheckbox', { name, exact: true }).click();
}

/** Opens a view from wherever the previous one left the page, and returns its element. */
export type Opener = (page: Page) => Locator | Promise<Locator>;

export function tab(name: string): Opener {
  return async (page) => {
    await openTab(page, name);
    return page.getByRole('tabpanel', { name });
  };
}

export function inspectorLink(name: RegExp): Opener {
  return async (page) => {
    const summary = await tab('Summary')(page);
    await summary.getByRole('button', { name }).first().click();
    return sidePanelOf(page).getByRole('tabpanel');
  };
}

/** Closes the open dialog, and opens another from the command palette. */
export function dialog(name: string): Opener {
  return async (page) => {
    await closeDialog(page);
    await command(page, name);
    return dialogOf(page);
  };
}

export async function openLegend(page: Page): Promise<Locator> {
  await page.keyboard.press('Escape');
  await tab('Overview')(page);
  await moreViewsButton(page).click();
  await chooseItem(page, t('legend.title'));
  return dialogOf(page).last();
}

export function dialogOfButton(name: string | RegExp): Opener {
  return async (page) => {
    await page.getByRole('button', { name }).click();
    return dialogOf(page).last();
  };
}
