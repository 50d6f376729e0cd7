/** Every tab, side panel and dialog has the same margins and type scale, and all its text fits. */
import { expect, type Locator, type Page } from '@playwright/test';
import { SAMPLE_SEED, sampleOf } from '../support/sampleOf.ts';
import { test } from './fixtures.ts';
import { measurePage } from './layout/measurePage.ts';
import { linkTo } from './linkTo.ts';
import { t } from './strings.ts';
import { smallTextIn, textFaultsIn } from './textFaults.ts';
import * as ui from './ui.ts';

test.use({ openDocks: [] });

/** The smallest text size, which is also the size of the body while presenting, and the heading style. */
const TYPE = {
  normal: { minPx: 13, heading: '600 16px' },
  presenting: { minPx: 18, heading: '600 20.7px' },
} as const;

/** Hides the rest of the page, and lays out the rows that the browser skips while they are out of view. */
const ONLY_MEASURED = `
  body { visibility: hidden }
  [data-measured] { visibility: visible }
  /* The sequence diagram scrolls sideways, under a copy of its node names. It has its own tests. */
  [data-testid="sequence-diagram"] [role="listbox"] { visibility: hidden }
  [data-measured] * { content-visibility: visible !important }
`;

/** Runs in the page. Stores on each canvas the size of the smallest text of its last drawing. */
function recordCanvasText(): void {
  const { prototype } = CanvasRenderingContext2D;
  const { fillText, clearRect } = Object.getOwnPropertyDescriptors(prototype);
  prototype.clearRect = function (...box) {
    if (this.canvas.isConnected) delete this.canvas.dataset['textPx'];
    clearRect.value?.apply(this, box);
  };
  prototype.fillText = function (...text) {
    const fontPx = Number(/([\d.]+)px/.exec(this.font)?.[1]);
    const sizePx = (fontPx * this.getTransform().a) / devicePixelRatio;
    const { dataset } = this.canvas;
    dataset['textPx'] = String(Math.min(sizePx, Number(dataset['textPx'] ?? Infinity)));
    fillText.value?.apply(this, text);
  };
}

/** Runs in the page. Returns how far the part's leftmost text or framed element is from its margin. */
function offsetFromMargin(part: HTMLElement): number {
  const probe = document.body.appendChild(document.createElement('div'));
  probe.style.width = 'var(--margin)';
  const marginPx = probe.getBoundingClientRect().width;
  probe.remove();
  const lefts = [...part.querySelectorAll('*')].flatMap((element) => {
    if (!element.checkVisibility() || element.matches('.visually-hidden')) return [];
    // Like the Overview's picture, the mesh uses the whole width. Its legend keeps the margin.
    if (element.closest('[data-testid="mesh"] > :first-child')) return [];
    const { borderLeftWidth, borderLeftColor, backgroundColor } = getComputedStyle(element);
    const isDrawn = (colour: string): boolean => colour !== 'rgba(0, 0, 0, 0)';
    // A filled button has a transparent border.
    const hasFrame =
      borderLeftWidth !== '0px' && (isDrawn(borderLeftColor) || isDrawn(backgroundColor));
    if (hasFrame || element.matches('canvas, svg:not(button svg), [data-testid="mesh"] li'))
      return element.getBoundingClientRect().left;
    return [...element.childNodes].flatMap((node) => {
      const range = document.createRange();
      range.selectNodeContents(node);
      const { left, width } = range.getBoundingClientRect();
      return node instanceof Text && width > 0 ? left : [];
    });
  });
  return Math.min(...lefts) - part.getBoundingClientRect().left - part.clientLeft - marginPx;
}

async function faultsIn(part: Locator, look: keyof typeof TYPE = 'normal'): Promise<string[]> {
  const { minPx, heading } = TYPE[look];
  await expect(part).toContainText(/\S{3}/);
  await expect(part.locator('[aria-busy="true"]')).toHaveCount(0);
  await part.evaluate((element) => element.toggleAttribute('data-measured', true));
  const hide = await part.page().addStyleTag({ content: ONLY_MEASURED });
  const measured = await measurePage(part.page(), 4);
  await hide.evaluate((element: HTMLElement) => element.remove());
  await part.evaluate((element) => element.toggleAttribute('data-measured', false));
  const offsetPx = await part.evaluate(offsetFromMargin);
  const isDialog = (await part.getAttribute('role')) === 'dialog';
  const headings = await part
    .locator(`${isDialog ? 'h3' : 'h2'}:not(.visually-hidden)`)
    .evaluateAll((all) =>
      all.map((one) => `${getComputedStyle(one).fontWeight} ${getComputedStyle(one).fontSize}`),
    );
  // The drawing of the nodes has a layout and tests of its own.
  const canvasPx = await part
    .locator('canvas[data-text-px]:not(#stage)')
    .evaluateAll((all) => all.map((one) => Number(one.dataset['textPx'])));
  return [
    ...(Math.abs(offsetPx) <= 1 ? [] : [`the content begins ${offsetPx} px from the margin`]),
    ...headings.filter((style) => style !== heading).map((style) => `a heading is ${style}`),
    ...canvasPx.filter((px) => px < minPx - 0.05).map((px) => `a canvas has text of ${px} px`),
    ...smallTextIn(measured, minPx),
    ...textFaultsIn(measured),
  ];
}

/** Opens each tab but the Overview with its key, and returns the faults by tab. */
async function tabFaults(page: Page, keys: string, look: keyof typeof TYPE): Promise<string[]> {
  const faults: string[] = [];
  const pane = page.locator('[role="tabpanel"][data-state="active"]').first();
  for (const key of keys) {
    const before = await pane.getAttribute('id');
    await page.keyboard.press(key);
    await expect(pane).not.toHaveAttribute('id', before ?? '');
    faults.push(...(await faultsIn(pane, look)).map((fault) => `tab ${key}, ${look}: ${fault}`));
  }
  return faults;
}

const RUNS = [
  { scenario: 'minority', atS: 25, keys: '234568' },
  { scenario: 'crashMidway', atS: 14, keys: '34' },
  { scenario: 'powerAndFsync', atS: 6, keys: '48' },
  { scenario: 'splitWriters', atS: 30, keys: '4567' },
] as const;

const NODES = [
  ['minority', 'B'],
  ['splitWriters', 'S1'],
] as const;
const VIEWPORTS = [
  { width: 1280, height: 720 },
  { width: 390, height: 844 },
];

for (const locale of sampleOf(['en-US', 'zh-CN'], 1, Math.floor(SAMPLE_SEED / RUNS.length)))
  test.describe(locale, () => {
    test.use({ locale, viewport: { width: 1280, height: 720 } });

    for (const { scenario, atS, keys } of sampleOf(RUNS, 1))
      test(`the tabs of ${scenario} have one look, also while presenting`, async ({ page }) => {
        await page.addInitScript(recordCanvasText);
        await ui.openPaused(page, scenario, atS);
        const faults = await tabFaults(page, keys, 'normal');
        await page.keyboard.press('z');
        faults.push(...(await tabFaults(page, keys, 'presenting')));

        expect(faults).toEqual([]);
      });

    for (const [scenario, node] of sampleOf(NODES, 1))
      test(`the side panel has the same look for ${node} of ${scenario}`, async ({ page }) => {
        await ui.openPaused(page, scenario, 25);
        await ui.clickNode(page, node);
        const panel = ui.sidePanelOf(page);
        await expect(panel.getByRole('tab').first()).toBeVisible();
        const faults: string[] = [];
        for (const tab of await panel.getByRole('tab').all()) {
          await tab.click();
          await expect(panel.getByRole('tabpanel')).toContainText(/\S{3}/);
          faults.push(...(await faultsIn(panel)));
        }
        await ui.backControlOf(panel).click();
        faults.push(...(await faultsIn(panel)));

        expect(faults).toEqual([]);
      });
  });

for (const viewport of sampleOf(VIEWPORTS, 1))
  test(`the dialogs have the same look at ${viewport.width} px`, async ({ page }) => {
    await page.setViewportSize(viewport);
    await ui.openPage(page, linkTo({ scenario: 'three' }, 4));
    const dialog = ui.dialogOf(page);
    const faults: string[] = [];
    const measure = async (name: string): Promise<void> => {
      // A dialog's last row may stay in view, and cover text until the user scrolls to the end.
      await dialog.evaluate((root) => {
        for (const element of root.querySelectorAll('*')) element.scrollTop = element.scrollHeight;
      });
      faults.push(...(await faultsIn(dialog)).map((fault) => `${name}: ${fault}`));
      await page.keyboard.press('Escape');
      await expect(dialog).toBeHidden();
    };
    await page.keyboard.press('g');
    await measure('Learn');
    await ui.command(page, 'Your runs…');
    await measure('Your runs');
    for (const key of ['topbar.custom', 'topbar.share', 'topbar.help'] as const) {
      await ui.command(page, t(key));
      await measure(key);
    }
    await ui.command(page, 'Many runs');
    await measure('Many runs');

    expect(faults).toEqual([]);
  });
