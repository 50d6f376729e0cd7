/** Counts the page's work in a steady run, in a paused one and behind a dialog. */
import { expect, test, type Page } from '@playwright/test';
import * as ui from './ui.ts';

interface Counts {
  /** The animation frames that the page has requested. */
  frames: number;
  changes: number;
  /** Waits for this many frames, without counting them. */
  pass(frames: number): Promise<void>;
}

declare const counts: Counts;

/** Runs in the page. */
function startCounting(): void {
  const request = requestAnimationFrame.bind(window);
  const pass = async (frames: number): Promise<void> => {
    for (let frame = 0; frame < frames; frame++) await new Promise(request);
  };
  const counted: Counts = { frames: 0, changes: 0, pass };
  window.requestAnimationFrame = (draw) => ((counted.frames += 1), request(draw));
  const all = { subtree: true, childList: true, attributes: true, characterData: true };
  new MutationObserver(({ length }) => (counted.changes += length)).observe(document, all);
  Object.assign(window, { counts: counted });
}

async function countDuring(page: Page, work: () => Promise<unknown>) {
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable');
  const read = async () => {
    const { metrics } = await session.send('Performance.getMetrics');
    const layouts = metrics.find(({ name }) => name === 'LayoutCount')!.value;
    return { layouts, ...(await page.evaluate(() => ({ ...counts, pass: undefined }))) };
  };
  const before = await read();
  await work();
  const after = await read();
  return {
    layouts: after.layouts - before.layouts,
    changes: after.changes - before.changes,
    frames: after.frames - before.frames,
  };
}

/** Waits until the page has finished what it began, and then does at most this much in 75 frames. */
async function expectRest(page: Page, workMax: number): Promise<void> {
  const count = async (): Promise<number> => {
    const counted = await countDuring(page, () => page.evaluate(() => counts.pass(75)));
    return Math.max(...Object.values(counted));
  };
  await expect.poll(count, { intervals: [0] }).toBeLessThanOrEqual(workMax);
  expect(await page.evaluate(() => document.getAnimations().length)).toBe(0);
}

test('a steady run causes little work, almost none behind a dialog or in a hidden tab, and none when paused @costly', async ({
  page,
}) => {
  await page.addInitScript(startCounting);
  // The timeline scrolls from this time on.
  await ui.openPaused(page, 'three', 15);
  await expect
    .poll(() => page.evaluate(() => performance.getEntriesByName('prefetched').length))
    .toBe(1);
  await ui.play(page);
  await ui.waitForClock(page, 16);
  const fromS = await ui.clockOf(page);
  const counted = await countDuring(page, () => ui.waitForClock(page, fromS + 3));
  const seconds = (await ui.clockOf(page)) - fromS;

  // A page that redraws its timeline in every frame has 60 layouts and 2,000 changes a second.
  expect(counted.layouts / seconds).toBeLessThan(25);
  expect(counted.changes / seconds).toBeLessThan(200);
  await expect(page.locator('[data-dot]').first()).toBeAttached();

  await page.keyboard.press('?');
  await expect(ui.dialogOf(page)).toBeVisible();
  // Only the headline's count of writes changes, once a second.
  await expectRest(page, 2);
  const coveredS = await ui.clockOf(page);
  await page.keyboard.press('Escape');
  await ui.waitForClock(page, coveredS + 1);

  // Headless Chromium treats every tab as visible.
  const setHidden = (isHidden: boolean) =>
    page.evaluate((value) => {
      Object.defineProperty(document, 'hidden', { value, configurable: true });
      document.dispatchEvent(new Event('visibilitychange'));
    }, isHidden);

  await setHidden(true);
  await expectRest(page, 2);

  const hiddenS = await ui.clockOf(page);
  await setHidden(false);
  await ui.waitForClock(page, hiddenS + 1);
  await expect.poll(() => page.evaluate(() => document.getAnimations().length)).toBeGreaterThan(0);

  // This panel polls the run.
  await ui.openSettings(page);
  await ui.pause(page);

  await expectRest(page, 0);

  await page.keyboard.press('Space');
  await expect(ui.playButton(page)).toBeHidden();
  await ui.waitForClock(page, (await ui.clockOf(page)) + 0.5);
});

test('slow messages move without the main thread, and stand on the canvas when paused @costly', async ({
  page,
}) => {
  const input = { type: 'link.slow', from: [0], to: [3], addedUs: 100_000 } as const;
  await ui.openPaused(page, 'three', 5, [{ atUs: 4_000_000, input }]);
  // At a tenth of real speed, a write needs a second to reach A's replica.
  for (const key of '---') await page.keyboard.press(key);
  await ui.play(page);

  const travelMs = await page.waitForFunction(() => {
    const [animation] = document.querySelector('[data-message="0 3"]')?.getAnimations() ?? [];
    return animation?.playState === 'running' && animation.effect?.getTiming().duration;
  });
  expect(await travelMs.jsonValue()).toBeCloseTo(1_000, -2);
  await expect(ui.stageOf(page)).toHaveJSProperty('width', 0);

  await ui.pause(page);
  await expect(page.locator('[data-message]')).toHaveCount(0);
  await expect(ui.stageOf(page)).not.toHaveJSProperty('width', 0);
});

test.describe('on a Mac', () => {
  test.use({ userAgent: 'Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7) AppleWebKit/537.36' });

  test('the shortcuts name the Command key, except for Ctrl-C', async ({ page }) => {
    await ui.openPage(page);
    await page.keyboard.press('?');
    const keys = ui.dialogOf(page).locator('dt');

    await expect(keys.filter({ hasText: /⌘|Ctrl/ })).toHaveText(['CtrlC', '⌘Z', '⌘ShiftZ', '⌘K']);
  });
});
