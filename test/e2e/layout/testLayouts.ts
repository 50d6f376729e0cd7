/**
 * Opens a sample of the states on each screen, and checks that each of them is legible.
 * `SLOTSCOPE_LAYOUT=three,17,20-29` selects states by name or seed.
 */

import { expect, type Page } from '@playwright/test';
import * as ui from '../ui.ts';
import { chooseCases, type Language, type Share } from './chooseCases.ts';
import {
  DESKTOP,
  LAPTOP,
  layoutFaultsIn,
  PHONE,
  PRESENTING,
  SCREENS,
  type Deployment,
  type Screen,
} from './layoutFaults.ts';
import { measurePage } from './measurePage.ts';
import { CONFIRMING_FRAMES, PageViews } from './PageViews.ts';
import { loadStates, scenarioStates, scriptedStates, simulate, type State } from './states.ts';
import { testInReusedTab as test } from '../testInReusedTab.ts';

/** In these states a tested remedy arrives later, and its button changes the headline's layout. */
const WITH_REMEDIES: ReadonlySet<string> = new Set(['hotKey', 'twelveNodes', 'full', 'staleReads']);

/** Shows a state, and collects its faults. */
class LayoutCheck {
  readonly views: PageViews;
  readonly #page: Page;

  constructor(page: Page) {
    this.#page = page;
    this.views = new PageViews(page);
  }

  /** Goes through the screens in one language, and then selects a card in the other. */
  async check(state: State, language: Language): Promise<void> {
    const { link, ...deployment } = simulate(state);
    await this.#open(link, state.atUs);
    if (WITH_REMEDIES.has(state.name))
      await expect(this.#page.locator('[data-main][aria-describedby]')).toBeVisible();
    if (language === 'Chinese') await this.views.switchLanguage();
    for (const screen of SCREENS) await this.#checkScreen(state, deployment, screen);
    await this.views.switchLanguage();
    if (state.hasTraffic) await this.#checkClientsPanel(state, deployment);
    await this.#checkSelected(state, deployment);
  }

  async #checkClientsPanel(state: State, deployment: Deployment): Promise<void> {
    const button = ui.clientsOf(this.#page);
    const panel = this.#page.getByRole('region', { name: /^(Traffic|流量)$/ });
    await this.views.show(LAPTOP);
    await button.click();
    await expect(panel).toBeVisible();
    for (const screen of [DESKTOP, LAPTOP])
      await this.#checkScreen({ ...state, name: `${state.name}-clients` }, deployment, screen);
    await button.click();
    await expect(panel).toBeHidden();
  }

  /** Clicks a card, which shows its buttons and, on a desktop, opens the side panel. */
  async #checkSelected(state: State, deployment: Deployment): Promise<void> {
    const page = this.#page;
    await this.views.show(LAPTOP);
    const { cards } = await measurePage(page);
    // The state's time serves as a random number that is the same in every test run.
    const card = ui.cardsOf(page).nth(Math.floor(state.atUs / 1_000) % cards.length);
    await card.click({ position: { x: 12, y: 12 } });
    await page.mouse.move(0, 0);
    await expect(ui.cardToolbarOf(page.locator('[data-card][data-selected]'))).toBeVisible();
    const sidePanel = ui.sidePanelOf(page);
    await expect(sidePanel).toBeVisible();
    const selected = { ...state, name: `${state.name}-selected` };
    await this.#checkScreen(selected, deployment, LAPTOP);
    await sidePanel.getByRole('button', { name: /^(Close panel|关闭面板)$/ }).click();
    await page.mouse.move(0, 0);
    for (const screen of [PRESENTING, PHONE]) await this.#checkScreen(selected, deployment, screen);
  }

  async #open(link: string, atUs: number): Promise<void> {
    await this.#page.goto(`./#${link}`);
    await expect.poll(() => ui.clockOf(this.#page), { intervals: [20] }).toBeCloseTo(atUs / 1e6, 3);
    await measurePage(this.#page, CONFIRMING_FRAMES);
  }

  async #checkScreen({ name }: State, deployment: Deployment, screen: Screen): Promise<void> {
    await this.views.check(name, screen, (page) => layoutFaultsIn(page, screen, deployment));
  }
}

/** The gate's states cover the three modes, a partition, sites and a supervisor. */
const SAMPLE = { inGate: ['three', '7', '67'], otherCount: 3 };

/** Declares one test for each chosen state. */
export function testLayouts(share: Share): void {
  // The shared fixture is not used, because its low frame rate would slow down every measurement.
  test.use({ reducedMotion: 'reduce', actionTimeout: 30_000 });
  const states = [...scenarioStates(), ...scriptedStates(), ...loadStates()];

  for (const [state, language] of chooseCases(states, share, SAMPLE))
    test(`the state ${state.name} is legible on each screen, in ${language}`, async ({ page }) => {
      test.slow();
      const layout = new LayoutCheck(page);

      await layout.check(state, language);

      expect(layout.views.faults, state.description).toEqual([]);
    });
}
