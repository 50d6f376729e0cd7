import { existsSync } from 'node:fs';
import type { CDPSession } from '@playwright/test';
import { findChromium } from '../../scripts/test/chromium.mjs';
import type { Harness } from './Harness.ts';
import { report } from './results.ts';

const SETTLE_MS = 4_000;
const MEASURED_MS = 6_000;

/** Counts the browser's animation frames during the measurement. */
const COUNT_FRAMES = `new Promise((done) => {
  const end = performance.now() + ${MEASURED_MS};
  let frames = 0;
  const tick = () => (frames++, performance.now() < end ? requestAnimationFrame(tick) : done(frames));
  requestAnimationFrame(tick);
})`;

/** Measures the script time per frame for the default run at 1×. `npm run bench` includes it. */
export async function measureDrawing(harness: Harness): Promise<void> {
  if ((await findChromium()) === undefined || !existsSync(harness.pageFolder))
    return report({ note: 'needs Chromium and a built page (npm run build)' });
  const page = await harness.newPage();
  await page.goto(await harness.url());
  await page.waitForTimeout(SETTLE_MS);
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable');
  const before = await readMetrics(session);
  const frames = Number(await page.evaluate(COUNT_FRAMES));
  const after = await readMetrics(session);
  const msPerFrame = (name: string): number => ((after(name) - before(name)) * 1000) / frames;
  report({
    framesPerSecond: (frames * 1000) / MEASURED_MS,
    scriptMsPerFrame: msPerFrame('ScriptDuration'),
    taskMsPerFrame: msPerFrame('TaskDuration'),
    heapMb: after('JSHeapUsedSize') / 1e6,
  });
}

async function readMetrics(session: CDPSession): Promise<(name: string) => number> {
  const { metrics } = await session.send('Performance.getMetrics');
  return (name) => metrics.find((metric) => metric.name === name)?.value ?? 0;
}
