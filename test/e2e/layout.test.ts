/** Checks the layout of a sample of the states, and that the check finds faults. */
import { expect } from '@playwright/test';
import { DESKTOP, layoutFaultsIn } from './layout/layoutFaults.ts';
import { measurePage } from './layout/measurePage.ts';
import { testLayouts } from './layout/testLayouts.ts';
import { linkTo } from './linkTo.ts';
import { testInReusedTab as test } from './testInReusedTab.ts';
import * as ui from './ui.ts';

testLayouts('sample');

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
    `${CARD(0)}, ${CARD(1)} { position: fixed; inset: 300px auto auto 300px; translate: none }`,
    /” \(.*\) overlaps “/,
  ],
  [
    `${CARD(0)}, ${CARD(1)} { position: fixed; inset: 300px auto auto 300px; translate: none }`,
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
  [`${CARD(0)} { scale: 0.5 }`, /node-card has text of .* below 13 px/],
  [`${CARD(0)} { position: fixed; top: 890px }`, /the card of A is out of view/],
  [`${CARD(0)} { display: none }`, /^A has 0 cards/m],
  ['[data-testid="failover-timeline"] { translate: 0 100px }', /the timeline is out of view/],
  [`${HEADLINE} b { font-size: 16px }`, /the headline's type is 16 px/],
  [`${HEADLINE}::after { content: ''; position: absolute; inset: 0 }`, /“Kill A.*” is below/],
  [`${HEADLINE} [data-main] { position: absolute; inset: 0 }`, /“Kill A.*” covers “/],
  [`${CARD(0)} > button { translate: 0 -20px }`, /is outside its card/],
];

test('the check reports a layout that is broken on purpose', async ({ page }) => {
  const deployment = { nodes: ['A', 'B', 'C', 'A/1', 'B/1', 'C/1'] };
  const faults = async (): Promise<string> =>
    layoutFaultsIn(await measurePage(page), DESKTOP, deployment).join('\n');
  await ui.openAt(page, linkTo({ scenario: 'three' }, 4), 4);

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
