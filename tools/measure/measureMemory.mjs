/**
 * Measures the memory of the page and its worker while the default run plays for a virtual day at
 * top speed in headless Chromium. Prints lines of JSON with MB after garbage collection, including
 * buffers.
 */
import { launchChromium } from '../../scripts/chromium.mjs';
import { SECONDS } from './drivePage.mjs';
import { askWorker, usedMb } from './heap.mjs';
import { startStaticServer } from '../../scripts/staticServer.mjs';

const HOURS = [1, 3, 6, 12, 24];

const site = await startStaticServer({ folder: process.argv[2] ?? 'dist' });
const browser = await launchChromium();
const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
await page.goto(site.url);
await page.locator('[data-node="0"]').waitFor({ state: 'attached' });
const session = await page.context().newCDPSession(page);
const worker = await askWorker(session);

await page.keyboard.press('Control+k');
await page.getByRole('combobox', { name: 'Commands' }).fill('Speed: as fast as possible');
await page.keyboard.press('Enter');

for (const hours of HOURS) {
  while (Number(await page.evaluate(SECONDS)) < hours * 3_600) await page.waitForTimeout(200);
  const pageMb = await usedMb((method) => session.send(/** @type {any} */ (method)));
  console.log(JSON.stringify({ hours, pageMb, workerMb: await usedMb(worker) }));
}
await browser.close();
await site.close();
