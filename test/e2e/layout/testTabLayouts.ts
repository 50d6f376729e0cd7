/** Checks the layout and the accessibility of every tab. `SLOTSCOPE_TABS=slots,disk` selects tabs by their panel names. */
import { expect, type Page } from '@playwright/test';
import { runOf } from '../../support/pairs/pairBench.ts';
import { applicationLink } from '../applicationLink.ts';
import { axeOf } from '../axeOf.ts';
import * as ui from '../ui.ts';
import { buttonFaultsIn } from './buttonFaults.ts';
import { LAPTOP, legibilityFaultsIn, PHONE, PRESENTING, type Screen } from './layoutFaults.ts';
import { PageViews } from './PageViews.ts';
import { testInReusedTab as test } from '../testInReusedTab.ts';

const AT_S = 16;
const SELECTED = process.env['SLOTSCOPE_TABS']?.split(',');

export const TAB_STATES: Record<string, readonly [settings: string, ...faults: string[]]> = {
  'a healthy cluster': [''],
  'a cluster with two faults': ['', '8 cut B from B/1', '11 kill A'],
  'healthy Sentinels': ['mode sentinel'],
  'Sentinels with two faults': ['mode sentinel; appendonly yes', '11 kill S3', '12 isolate A'],
  'healthy replication': ['mode replication; appendonly yes'],
  'replication with two faults': [
    'mode replication',
    '8 kill A/1',
    '9 DISK A FULL',
    '10 A> BGSAVE',
  ],
};

/** The Overview has a layout test of its own, and the Diagnosis appears only after a search. */
async function listTabs(page: Page) {
  const tabs = await page
    .getByRole('tablist')
    .first()
    .getByRole('tab')
    .evaluateAll((found) =>
      found.map((tab) => [tab.id.replace(/.*-/, ''), tab.textContent] as const),
    );
  const all = [...tabs, ...Object.entries(ui.MENU_VIEWS)];
  expect(all.length).toBeGreaterThanOrEqual(5);
  return all.filter(([id]) => SELECTED?.includes(id) ?? !/overview|diagnosis|safety/.test(id));
}

async function checkTabs(page: Page, views: PageViews, axeScreens: readonly Screen[]) {
  const check = async (id: string, screen: Screen) => {
    const view = `[data-view="${id}"]`;
    await views.show(screen);
    await page.mouse.move(0, 0);
    await expect(page.locator(view).first()).toContainText(/\S/);
    await views.check(id, screen, (measured) => [
      ...legibilityFaultsIn(measured, screen),
      ...buttonFaultsIn(measured),
    ]);
    if (!axeScreens.includes(screen)) return;
    for (const { help, nodes } of (await axeOf(page).include(view).analyze()).violations)
      views.faults.push(`  ${id} ${screen.name}: ${help}: ${nodes[0]?.html.slice(0, 160)}`);
  };
  await views.show(LAPTOP);
  const tabs = await listTabs(page);
  for (const [id, name] of tabs) {
    await views.show(LAPTOP);
    await ui.openTab(page, name);
    for (const screen of [LAPTOP, PRESENTING]) await check(id, screen);
  }
  await views.show(PHONE);
  for (const [id, name] of tabs) {
    await ui.viewsButton(page).click();
    await ui.menuOf(page).getByText(name, { exact: true }).click();
    await expect(ui.menuOf(page)).toBeHidden();
    await check(id, PHONE);
  }
}

/** Chinese is checked in the dark theme. */
export function testTabLayouts(state: string, language: string, axeScreens: readonly Screen[]) {
  test(`every tab is legible and accessible for ${state}, in ${language}`, async ({ page }) => {
    const [settings, ...faults] = TAB_STATES[state]!;
    const { setup, inputs } = runOf(faults, settings);
    const views = new PageViews(page);
    const colorScheme = language === 'Chinese' ? 'dark' : 'light';
    await page.emulateMedia({ reducedMotion: 'reduce', colorScheme });
    await ui.openAt(page, applicationLink(setup, AT_S, inputs), AT_S);
    if (language === 'Chinese') await views.switchLanguage();
    await checkTabs(page, views, axeScreens);
    expect(views.faults).toEqual([]);
  });
}
