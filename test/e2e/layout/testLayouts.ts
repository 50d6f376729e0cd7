/**
 * Opens many states on each screen and in both languages, and checks that each of them is legible.
 * `SLOTSCOPE_LAYOUT=three,17,20-29` selects states by name or seed.
 */
import { writeFileSync } from 'node:fs';
import { expect, test, type Page } from '@playwright/test';
import { clockOf } from '../controls.ts';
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
import {
  isSelected,
  loadStates,
  scenarioStates,
  scriptedStates,
  simulate,
  type State,
} from './states.ts';

const SELECTION = process.env['SLOTSCOPE_LAYOUT'] ?? '';
const FAULTS_SHOWN_MAX = 400;
/** In these states a tested remedy arrives later, and its button changes the headline's layout. */
const WITH_REMEDIES: ReadonlySet<string> = new Set(['hotKey', 'twelveNodes', 'full', 'staleReads']);

/** Shows states in one page, and collects their faults. */
class LayoutCheck {
  readonly views: PageViews;
  /** The states that were not shown as cards, by screen and form. */
  readonly withoutCards = new Map<string, Set<string>>();
  readonly #page: Page;

  constructor(page: Page) {
    this.#page = page;
    this.views = new PageViews(page);
  }

  /** Goes through the screens in one language, and optionally back in the other. Then selects a card. */
  async check(state: State, hasBothLanguages: boolean): Promise<void> {
    const { link, ...deployment } = simulate(state);
    const { faults } = this.views;
    await this.#open(link, state.atUs);
    if (WITH_REMEDIES.has(state.name))
      await expect(this.#page.locator('[data-main][aria-describedby]')).toBeVisible();
    const before = faults.length;
    for (const screen of SCREENS) await this.#checkScreen(state, deployment, screen);
    await this.views.switchLanguage();
    if (hasBothLanguages)
      for (const screen of SCREENS.toReversed()) await this.#checkScreen(state, deployment, screen);
    if (state.hasTraffic) await this.#checkClientsPanel(state, deployment);
    await this.#checkSelected(state, deployment);
    if (faults.length > before)
      faults.splice(before, 0, `STATE ${state.name} ${state.description}`);
  }

  async #checkClientsPanel(state: State, deployment: Deployment): Promise<void> {
    const button = this.#page.getByTestId('clients');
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
    const card = page.getByTestId('node-card').nth(Math.floor(state.atUs / 1_000) % cards.length);
    await card.click({ position: { x: 12, y: 12 } });
    await page.mouse.move(0, 0);
    await expect(page.locator('[data-card][data-selected]').getByRole('toolbar')).toBeVisible();
    const sidePanel = page.getByRole('button', { name: /^(Nodes|节点)$/, pressed: true });
    await expect(sidePanel).toBeVisible();
    const selected = { ...state, name: `${state.name}-selected` };
    await this.#checkScreen(selected, deployment, LAPTOP);
    await sidePanel.click();
    await page.mouse.move(0, 0);
    for (const screen of [PRESENTING, PHONE]) await this.#checkScreen(selected, deployment, screen);
  }

  async #open(link: string, atUs: number): Promise<void> {
    await this.#page.goto(`./#${link}`);
    await expect
      .poll(() => clockOf(this.#page), { timeout: 120_000, intervals: [20] })
      .toBeCloseTo(atUs / 1e6, 3);
    await measurePage(this.#page, CONFIRMING_FRAMES);
  }

  async #checkScreen({ name }: State, deployment: Deployment, screen: Screen): Promise<void> {
    const { form } = await this.views.check(name, screen, (page) =>
      layoutFaultsIn(page, screen, deployment),
    );
    if (form === 'cards') return;
    const key = `${screen.name} as ${form}`;
    this.withoutCards.set(key, (this.withoutCards.get(key) ?? new Set<string>()).add(name));
  }
}

const GROUPS = {
  'listed scenarios': scenarioStates,
  'random states': scriptedStates,
  'states under load': loadStates,
};
/** The gate's states cover the three modes, a partition, sites, a supervisor, an operation and load. */
const SAMPLE = 'three,mixedPartition,7,31,67,hotKey';

/** Declares the tests of the gate's sample of the states, whose languages alternate, or of all states. */
export function testLayouts(share: 'sample' | 'all'): void {
  // The shared fixture is not used, because its low frame rate would slow down every measurement.
  test.use({ reducedMotion: 'reduce', trace: 'off', screenshot: 'off', actionTimeout: 30_000 });
  test.describe.configure({ mode: 'parallel' });
  const isOwn = (state: State): boolean =>
    isSelected(state, SELECTION || (share === 'sample' ? SAMPLE : ''));

  for (const [group, statesOf] of Object.entries(GROUPS))
    test(`${group} are legible on each screen, in both languages`, async ({ page }, info) => {
      const states = statesOf().filter(isOwn);
      test.skip(states.length === 0, 'SLOTSCOPE_LAYOUT selects no state of this test');
      test.setTimeout(300_000 + states.length * 25_000);
      const layout = new LayoutCheck(page);

      for (const state of states) await layout.check(state, share === 'all' || states.length === 1);

      for (const [key, names] of layout.withoutCards)
        console.log(`${key}: ${names.size} of ${states.length} (${[...names].join(', ')})`);
      const { faults } = layout.views;
      const file = info.outputPath('faults.txt');
      writeFileSync(file, faults.join('\n'));
      const shown = faults.slice(0, FAULTS_SHOWN_MAX).join('\n');
      expect(faults.length, `${shown}\n\nAll faults are in ${file}, beside the screenshots.`).toBe(
        0,
      );
    });
}
