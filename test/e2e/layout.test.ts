/**
 * Opens many states on each screen and in both languages, and checks that each of them is legible.
 * `SLOTSCOPE_LAYOUT=three,17,20-29` selects states by name or seed.
 */
import { writeFileSync } from 'node:fs';
import { expect, test, type Page } from '@playwright/test';
import { clockOf, openPage } from './controls.ts';
import {
  DESKTOP,
  layoutFaultsIn,
  SCREENS,
  type Deployment,
  type Screen,
} from './layout/layoutFaults.ts';
import { measurePage } from './layout/measurePage.ts';
import { CONFIRMING_FRAMES, PageViews } from './layout/PageViews.ts';
import {
  isSelected,
  scenarioStates,
  scriptedStates,
  simulate,
  type State,
} from './layout/states.ts';
import { linkTo } from './linkTo.ts';

// The shared fixture is not used, because its low frame rate would slow down every measurement.
test.use({ reducedMotion: 'reduce', trace: 'off', screenshot: 'off', actionTimeout: 30_000 });
test.describe.configure({ mode: 'parallel' });

const SELECTION = process.env['SLOTSCOPE_LAYOUT'] ?? '';
const FAULTS_SHOWN_MAX = 400;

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

  /** Goes through the screens in one language, and back in the other. */
  async check(state: State): Promise<void> {
    const { link, ...deployment } = simulate(state);
    const { faults } = this.views;
    await this.#open(link, state.atUs);
    const before = faults.length;
    for (const screen of SCREENS) await this.#checkScreen(state, deployment, screen);
    await this.views.switchLanguage();
    for (const screen of SCREENS.toReversed()) await this.#checkScreen(state, deployment, screen);
    if (faults.length > before)
      faults.splice(before, 0, `STATE ${state.name} ${state.description}`);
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

const GROUPS = { 'listed scenario': scenarioStates, 'random state': scriptedStates };

for (const [group, statesOf] of Object.entries(GROUPS))
  test(`every ${group} is legible on each screen, in both languages`, async ({ page }, info) => {
    const states = statesOf().filter((state) => isSelected(state, SELECTION));
    test.skip(states.length === 0, 'SLOTSCOPE_LAYOUT selects no state of this test');
    test.setTimeout(300_000 + states.length * 15_000);
    const layout = new LayoutCheck(page);

    for (const state of states) await layout.check(state);

    for (const [key, names] of layout.withoutCards)
      console.log(`${key}: ${names.size} of ${states.length} (${[...names].join(', ')})`);
    const { faults } = layout.views;
    const file = info.outputPath('faults.txt');
    writeFileSync(file, faults.join('\n'));
    const shown = faults.slice(0, FAULTS_SHOWN_MAX).join('\n');
    expect(faults.length, `${shown}\n\nAll faults are in ${file}, beside the screenshots.`).toBe(0);
  });

const CARD = (node: number): string => `[data-card="${node}"]`;
const HEADLINE = '[data-testid="headline-bar"]';

/** Runs in the page. Draws an arrow through the first line of an element's text. */
function drawArrowThrough(selector: string): void {
  const range = document.createRange();
  range.selectNodeContents(document.querySelector(selector) ?? document.body);
  const { left, right, top, bottom } = range.getBoundingClientRect();
  document.body.insertAdjacentHTML(
    'beforeend',
    `<svg style="position: fixed; inset: 0; width: 100%; height: 100%">
      <path data-arrow="stray" stroke="red" d="M ${left} ${top} L ${right} ${bottom}" /></svg>`,
  );
}

const BREAKAGES: readonly (readonly [css: string, fault: RegExp])[] = [
  [
    `${CARD(0)}, ${CARD(1)} { position: fixed; inset: 300px auto auto 300px }`,
    /” \(.*\) overlaps “/,
  ],
  [
    `${CARD(0)}, ${CARD(1)} { position: fixed; inset: 300px auto auto 300px }`,
    /card of . overlaps/,
  ],
  [
    `${HEADLINE} { width: 60px; flex: none; overflow: hidden; white-space: nowrap }`,
    /\(headline\) is cut off/,
  ],
  [
    `${HEADLINE} { height: 6px; min-height: 0; padding: 0; overflow: hidden }`,
    /\(headline\) is cut off/,
  ],
  [`${HEADLINE} { translate: -100px }`, /\(headline\) is cut off/],
  [
    `${CARD(0)} { width: 8px; min-width: 0; overflow: visible }`,
    /runs out of its card|\(node-card\) is cut off/,
  ],
  [`${HEADLINE}, ${HEADLINE} * { font-size: 11.8px }`, /headline has text of 11.8 px/],
  [`${CARD(0)} { scale: 0.5 }`, /node-card has text of .* below 12 px/],
  [`${CARD(0)} { position: fixed; top: 890px }`, /the card of A is out of view/],
  [`${CARD(0)} { display: none }`, /^A has 0 cards/m],
  ['[data-testid="failover-timeline"] { translate: 0 100px }', /the timeline is out of view/],
];

test('the check reports a layout that is broken on purpose', async ({ page }) => {
  const deployment = { nodes: ['A', 'B', 'C', 'A/1', 'B/1', 'C/1'], shards: 3 };
  const faults = async (): Promise<string> =>
    layoutFaultsIn(await measurePage(page), DESKTOP, deployment).join('\n');
  await openPage(page, linkTo({ scenario: 'three' }, 4));
  await expect.poll(() => clockOf(page)).toBe(4);

  for (const [css, fault] of BREAKAGES) {
    await expect.poll(faults).not.toMatch(fault);
    const content = css.replaceAll(/;| }/g, ' !important$&');
    const style = await page.addStyleTag({ content });
    await expect.poll(faults, { message: css }).toMatch(fault);
    await style.evaluate((element: Element) => element.remove());
  }
  // The rule about arrows would check nothing if the picture's own arrows were not found.
  expect((await measurePage(page)).arrows.length).toBeGreaterThanOrEqual(3);
  await page.evaluate(drawArrowThrough, CARD(0));
  await expect.poll(faults).toMatch(/the arrow “stray” crosses/);
});
