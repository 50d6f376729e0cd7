/**
 * `npm run screenshots` delays replication in the built page, kills a master, and saves the
 * README's screenshot of the failover.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { ensurePageIsBuilt } from '../../scripts/buildPage.mjs';
import { ensureChromium } from '../../scripts/chromium.mjs';
import { ROOT } from '../../scripts/run.mjs';
import { IS_FAILOVER_OVER, killNode, SECONDS, waitForClock, waitUntil } from './drivePage.ts';
import type { Harness } from './Harness.ts';
import { keepParts, partsOf } from './pictureFacts.mjs';

const PICTURES = [
  ['light', 'docs/slotscope.webp'],
  ['dark', 'docs/slotscope-dark.webp'],
] as const;
/** Time for the replicas to sync. */
const SETTLED_S = 7;
/** How long the replicas lag before the kill. */
const LAGGING_S = 3;
/**
 * How long to keep running after the first successful write, so that the charts also show the
 * recovery.
 */
const AFTER_S = 0.6;
/** The position of the replication delay slider that stands for 200 ms. */
const DELAY_STOP = '4';

/** Delays replication, kills master B, and pauses the run just after its failover. */
async function failOver(page: Page): Promise<void> {
  await waitForClock(page, SETTLED_S);
  await page.getByRole('slider', { name: 'Replication delay' }).fill(DELAY_STOP);
  await waitForClock(page, Number(await page.evaluate(SECONDS)) + LAGGING_S);
  await killNode(page, 'B');
  await waitUntil(page, IS_FAILOVER_OVER);
  await waitForClock(page, Number(await page.evaluate(SECONDS)) + AFTER_S);
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  // The headline offers the restart once a what-if simulation has tested it.
  await page.getByRole('button', { name: 'Restart B' }).waitFor();
  // Remove the focus and the node selection, so that neither appears in the screenshot.
  await page.getByRole('button', { name: 'Play', exact: true }).blur();
  await page.keyboard.press('Escape');
  await page.mouse.move(0, 0);
}

export async function takeScreenshots(harness: Harness): Promise<void> {
  if (!(await ensureChromium()) || !(await ensurePageIsBuilt())) process.exit(1);
  for (const [colorScheme, path] of PICTURES) {
    const page = await harness.newPage({ colorScheme });
    await page.addInitScript(() => localStorage.setItem('slotscope.slowMotion', '"never"'));
    await harness.openPage(2, page);
    if (colorScheme === 'light') keepParts(await partsOf(page));
    await failOver(page);
    // Wait for tooltips and focus rings to fade out.
    await page.waitForTimeout(800);
    // The npm package has both pictures, and WebP is much smaller than PNG. Playwright does not offer it.
    const session = await page.context().newCDPSession(page);
    const { data } = await session.send('Page.captureScreenshot', { format: 'webp', quality: 80 });
    writeFileSync(join(ROOT, path), data, 'base64');
    console.log(path);
    await page.close();
  }
}
