/**
 * Opens each chapter of the guide with an empty cache and the CPU throttled 4×, and measures when its
 * text is painted. It then scrolls through the chapter twice: at once, and after every figure has loaded,
 * while each figure plays as it comes into view. `layoutShift` is the sum of the browser's layout shift scores.
 */
import type { Page } from '@playwright/test';
import { CHAPTERS } from '../../src/content/guide/chapters.ts';
import type { Harness } from './Harness.ts';

const THROTTLING = 4;
const SCROLL_PX_PER_FRAME = 12;

export async function measureGuide(harness: Harness): Promise<void> {
  for (const chapter of Object.keys(CHAPTERS)) {
    const page = await harness.newPage();
    await throttle(page);
    await page.goto(`${await harness.url()}guide/${chapter}.html`);
    const firstScrollMs = await page.evaluate(scrollThrough, SCROLL_PX_PER_FRAME);
    for (const figure of await page.locator('figure').all()) {
      await figure.scrollIntoViewIfNeeded();
      await figure.locator('.action:enabled').waitFor();
    }
    const loading = await page.evaluate(readLoading);
    const secondScrollMs = await page.evaluate(scrollThrough, SCROLL_PX_PER_FRAME);
    console.log(JSON.stringify({ chapter, ...loading, firstScrollMs, secondScrollMs }));
    await page.close();
  }
}

export async function throttle(page: Page): Promise<void> {
  const session = await page.context().newCDPSession(page);
  await session.send('Emulation.setCPUThrottlingRate', { rate: THROTTLING });
}

export function readLoading(): { readonly textMs: number; readonly layoutShift: number } {
  const observer = new PerformanceObserver(() => {});
  observer.observe({ type: 'layout-shift', buffered: true });
  const shifts = observer.takeRecords() as (PerformanceEntry & { value: number })[];
  const [paint] = performance.getEntriesByName('first-contentful-paint');
  return {
    textMs: Math.round(paint?.startTime ?? NaN),
    layoutShift: shifts.reduce((sum, { value }) => sum + value, 0),
  };
}

/** Returns the times between frames. */
async function scrollThrough(
  stepPx: number,
): Promise<{ readonly p95: number; readonly longest: number }> {
  const nextFrame = (): Promise<number> => new Promise(requestAnimationFrame);
  const gapsMs: number[] = [];
  scrollTo(0, 0);
  for (let lastMs = await nextFrame(); scrollY + innerHeight < document.body.scrollHeight - 1;) {
    scrollBy(0, stepPx);
    const nowMs = await nextFrame();
    gapsMs.push(nowMs - lastMs);
    lastMs = nowMs;
  }
  gapsMs.sort((a, b) => a - b);
  const at = (share: number): number =>
    Number(gapsMs[Math.floor(share * (gapsMs.length - 1))]?.toFixed(1));
  return { p95: at(0.95), longest: at(1) };
}
