/**
 * Measures the time from the click on the built-in question on timeouts to its first answer with a
 * forecast, in headless Chromium. Each round asks in a new page as soon as the view has opened
 * (cold), and then again with the same workers (warm). Prints lines of JSON. The optional arguments
 * are the folder of the built page and the port to serve it on.
 */
import { launchChromium } from '../../scripts/chromium.mjs';
import { startStaticServer } from '../../scripts/staticServer.mjs';
import { spreadOf, waitForClock, waitUntil } from './drivePage.mjs';

const ROUNDS = 5;
/** The first answer needs only one seed, so more seeds would only lengthen the measurement. */
const SEEDS = '4';

/**
 * @param {import('@playwright/test').Page} page
 * @param {RegExp} name of the button that starts the question
 */
async function ask(page, name) {
  const button = page.getByRole('button', { name });
  await button.hover();
  const beganMs = performance.now();
  await button.click();
  await waitUntil(page, `!!document.querySelector('[data-testid="uncertainty"]')`);
  const firstAnswerMs = performance.now() - beganMs;
  await waitUntil(page, `!!document.querySelector('[data-testid="verdict"][aria-busy="false"]')`);
  return firstAnswerMs;
}

const [folder = 'dist', port = '0'] = process.argv.slice(2);
const site = await startStaticServer({ folder, port: Number(port) });
const browser = await launchChromium();
const cold = [];
const warm = [];
for (let round = 0; round < ROUNDS; round++) {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  await page.goto(site.url);
  await waitForClock(page, 1);
  await page.getByRole('button', { name: 'Many runs' }).click();
  await page.getByRole('textbox', { name: 'Seeds', exact: true }).fill(SEEDS);
  cold.push(await ask(page, /^Which timeout/));
  await page.getByRole('combobox', { name: 'Question' }).selectOption('timeout');
  warm.push(await ask(page, /^Run \d/));
  await page.close();
}
for (const [workers, times] of Object.entries({ cold, warm }))
  console.log(JSON.stringify({ workers, ...spreadOf(times) }));
await browser.close();
await site.close();
