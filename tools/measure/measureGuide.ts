/**
 * Opens each chapter of the guide with an empty cache and the CPU throttled 4×. It measures when the text
 * is painted, and then scrolls to the end while the figures load. `layoutShift` is the sum of the browser's
 * layout shift scores, and the frame times are those of that first scroll.
 */
import { CHAPTERS } from '../../src/guide/chapters.ts';
import type { Harness } from './Harness.ts';

const THROTTLING = 4;
const SCROLL_PX_PER_FRAME = 12;

export async function measureGuide(harness: Harness): Promise<void> {
  for (const chapter of Object.keys(CHAPTERS)) {
    const page = await harness.newPage();
    const session = await page.context().newCDPSession(page);
    await session.send('Emulation.setCPUThrottlingRate', { rate: THROTTLING });
    await page.goto(`${await harness.url()}guide/${chapter}.html`, { waitUntil: 'commit' });
    await page.waitForFunction(
      () => performance.getEntriesByName('first-contentful-paint').length > 0,
    );
    const measured = await page.evaluate(scrollToEnd, SCROLL_PX_PER_FRAME);
    console.log(JSON.stringify({ chapter, ...measured }));
    await page.close();
  }
}

async function scrollToEnd(stepPx: number): Promise<Record<string, number>> {
  let layoutShift = 0;
  new PerformanceObserver((list) => {
    for (const entry of list.getEntries())
      layoutShift += (entry as PerformanceEntry & { value: number }).value;
  }).observe({ type: 'layout-shift', buffered: true });
  const nextFrame = (): Promise<number> => new Promise(requestAnimationFrame);
  const gapsMs: number[] = [];
  for (let lastMs = await nextFrame(); scrollY + innerHeight < document.body.scrollHeight - 1;) {
    scrollBy(0, stepPx);
    const nowMs = await nextFrame();
    gapsMs.push(nowMs - lastMs);
    lastMs = nowMs;
  }
  while (!document.querySelector('figure:last-of-type[data-status]')) await nextFrame();
  gapsMs.sort((a, b) => a - b);
  const at = (share: number): number =>
    Number(gapsMs[Math.floor(share * (gapsMs.length - 1))]?.toFixed(1));
  const textMs = Math.round(
    performance.getEntriesByName('first-contentful-paint')[0]?.startTime ?? NaN,
  );
  return { textMs, layoutShift, frames: gapsMs.length, frameMsP95: at(0.95), frameMsMax: at(1) };
}
