/** Plays every figure of the guide to its end, once by keyboard and once by touch. */
import { expect, type Locator, type Page } from '@playwright/test';
import type { Lesson } from '../../src/model/formats/lessons/Lesson.ts';
import { CHAPTERS, figureNamed } from '../../src/content/guide/chapters.ts';
import { figureOf } from '../../src/content/guide/figureOf.ts';
import { sampleOf } from '../support/sampleOf.ts';
import { axeOf } from './axeOf.ts';
import { test } from './fixtures.ts';
import * as ui from './ui.ts';

interface Input {
  /** Chooses a value other than the one with which the figure opens. */
  readonly change: (figure: Locator) => Promise<void>;
  readonly press: (button: Locator) => Promise<void>;
}

const KEYBOARD: Input = {
  change: (figure) => figure.locator(':checked, [type=range]').press('ArrowRight'),
  press: async (button) => {
    // The button must be in the order of the Tab key, and not only able to take the focus.
    await button.press('Tab');
    await button.page().keyboard.press('Shift+Tab');
    await expect(button).toBeFocused();
    await button.page().keyboard.press('Enter');
  },
};

const TOUCH: Input = {
  change: (figure) =>
    figure
      .locator('[type=radio]:not(:checked), [type=range]')
      .first()
      .tap({ position: { x: 5, y: 5 } }),
  press: (button) => button.tap(),
};

async function playToEnd(page: Page, lesson: Lesson, input: Input): Promise<void> {
  const figure = page.locator(`figure#${lesson.name}`);
  const valueOf = () =>
    figure
      .locator('input')
      .evaluateAll((all: HTMLInputElement[]) => all.map((one) => [one.checked, one.value]));
  const { setting, labels } = figureOf(lesson);
  await ui.loadFigure(figure);
  if (setting !== null) {
    const before = await valueOf();
    await input.change(figure);
    await expect(figure).toHaveAttribute('data-status', 'paused');
    expect(await valueOf()).not.toEqual(before);
  }
  const caption = ui.figureCaptionOf(figure);
  for (let left = labels.length - 1; left > 0; left--) {
    const before = await caption.innerText();
    await input.press(ui.figureActionOf(figure));
    await expect(caption).not.toHaveText(before);
    await expect(figure).not.toHaveAttribute('data-status', 'playing');
  }
  await expect(figure).toHaveAttribute('data-status', 'over');
}

/** The chapters that every full run plays with each input. `test/content/guide` plays all figures in the gate, without a browser. */
const SAMPLE = { keyboard: [], touch: ['outgrowing'] };

function testChapters(folder: string, input: Input, names: readonly string[]): void {
  for (const [name, figures] of Object.entries(CHAPTERS).filter(([one]) => names.includes(one)))
    test(`every figure of ${name} works, fits the screen and satisfies axe`, async ({ page }) => {
      await page.goto(`./${folder}/${name}.html`);

      for (const figure of figures) await playToEnd(page, figure, input);

      const widthPx = await page.evaluate(() => document.documentElement.scrollWidth);
      expect(widthPx).toBe(page.viewportSize()?.width);
      expect((await axeOf(page).analyze()).violations).toEqual([]);
    });
}

/** Declares the tests of the fixed sample of the chapters, or of a rotating sample of the others. */
export function testFigures(share: 'sample' | 'others'): void {
  const select = (inGate: readonly string[]): readonly string[] => {
    const others = Object.keys(CHAPTERS).filter((name) => !inGate.includes(name));
    return share === 'sample' ? inGate : sampleOf(others, 1);
  };
  // With reduced motion, each step is a still picture, so the tests do not wait for playback.
  test.use({ reducedMotion: 'reduce' });

  test.describe('by keyboard', () => testChapters('guide', KEYBOARD, select(SAMPLE.keyboard)));

  test.describe('by touch, in Chinese, on a phone and in the dark', () => {
    test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, colorScheme: 'dark' });
    testChapters('guide/zh', TOUCH, select(SAMPLE.touch));
    if (share === 'others') return;

    test('a figure ends with the Chinese caption of the value that was chosen', async ({
      page,
    }) => {
      await page.goto('./guide/zh/lost-writes.html');

      await playToEnd(page, figureNamed('empty-restart'), TOUCH);

      await expect(page.locator('#empty-restart [aria-live]')).toHaveText(
        'A 先加载了 AOF，所以两个节点上的订单都还在。',
      );
    });
  });
}
