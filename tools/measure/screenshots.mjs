/**
 * `npm run screenshots` kills a master in the built page and saves the README's screenshot of the
 * failover.
 */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { DIST, ensurePageIsBuilt } from '../../scripts/buildPage.mjs';
import { ensureChromium, launchChromium } from '../../scripts/chromium.mjs';
import { IS_FAILOVER_OVER, killNode, SECONDS, waitForClock, waitUntil } from './drivePage.mjs';
import { keepParts, partsOf } from './pictureFacts.mjs';
import { ROOT } from '../../scripts/run.mjs';
import { startStaticServer } from '../../scripts/staticServer.mjs';

const PICTURES = /** @type {const} */ ([
  ['light', 'slotscope.png'],
  ['dark', 'slotscope-dark.png'],
]);
const FOLDER = join(ROOT, 'docs');
/** Time for the replicas to sync and for the lag chart to collect some history. */
const SETTLED_S = 7;
/**
 * How long to keep running after the first successful write, so that the charts also show the
 * recovery.
 */
const AFTER_S = 0.6;

/**
 * Kills master B and pauses the run just after its failover.
 *
 * @param {import('@playwright/test').Page} page
 */
async function failOver(page) {
  await waitForClock(page, SETTLED_S);
  await killNode(page, 'B');
  await waitUntil(page, IS_FAILOVER_OVER);
  await waitForClock(page, Number(await page.evaluate(SECONDS)) + AFTER_S);
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  // Remove the focus and the node selection, so that neither appears in the screenshot.
  await page.getByRole('button', { name: 'Play', exact: true }).blur();
  await page.keyboard.press('Escape');
  await page.mouse.move(0, 0);
}

/**
 * @param {import('@playwright/test').Browser} browser
 * @param {string} url
 */
async function takeAll(browser, url) {
  for (const [colorScheme, name] of PICTURES) {
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, colorScheme });
    await page.addInitScript(() => localStorage.setItem('slotscope.slowMotion', '"never"'));
    await page.goto(url);
    await waitForClock(page, 2);
    if (colorScheme === 'light') keepParts(await partsOf(page));
    await failOver(page);
    // Wait for tooltips and focus rings to fade out.
    await page.waitForTimeout(800);
    await page.screenshot({ path: join(FOLDER, name) });
    console.log(`docs/${name}`);
    await page.close();
  }
}

if (!(await ensureChromium()) || !(await ensurePageIsBuilt())) process.exit(1);
mkdirSync(FOLDER, { recursive: true });
const server = await startStaticServer({ folder: DIST });
const browser = await launchChromium();
try {
  await takeAll(browser, server.url);
} finally {
  await browser.close();
  await server.close();
}
