/**
 * `node tools/measure/measureFrames.mjs [FOLDER] [NODES …]`
 *
 * Measures the time between frames on the Overview of the built page in headless Chromium, from
 * when a master is killed until the last phase of its failover has ended. Prints one line of JSON
 * for each cluster size. Every master has one replica.
 */
import { launchChromium } from '../../scripts/chromium.mjs';
import { startStaticServer } from '../../scripts/staticServer.mjs';
import { fillSetup, IS_FAILOVER_OVER, killNode, spreadOf, waitForClock } from './drivePage.mjs';

/** The size of the cluster that the page opens with. */
const DEFAULT_NODES = 6;
const SIZES = [DEFAULT_NODES, 60, 1000];
/**
 * Clusters with more nodes than this get Redis's default `cluster-node-timeout`, because a short
 * timeout would overload them with heartbeats.
 */
const SMALL_NODES_MAX = 60;
const SETTLED_S = 5;

const FRAME_TIMES = `new Promise((done) => {
  const times = [];
  let last;
  const tick = (now) => {
    if (last !== undefined) times.push(now - last);
    last = now;
    if (${IS_FAILOVER_OVER}) done(times);
    else requestAnimationFrame(tick);
  };
  requestAnimationFrame(tick);
})`;

/**
 * @param {import('@playwright/test').Page} page
 * @param {number} nodes
 */
async function startCluster(page, nodes) {
  const opened = await page.getByTestId('run-name').innerText();
  const form = await fillSetup(page, nodes / 2, 1);
  if (nodes > SMALL_NODES_MAX) await form.getByLabel('Node timeout (ms)').fill('15000');
  await form.getByRole('button', { name: 'Start', exact: true }).click();
  await page.getByTestId('run-name').filter({ hasNotText: opened }).waitFor();
}

const [folder = 'dist', ...asked] = process.argv.slice(2);
const sizes = asked.length === 0 ? SIZES : asked.map(Number);
if (!sizes.every((nodes) => nodes >= 6 && nodes <= 1024 && nodes % 2 === 0)) {
  console.error(`NODES must be even numbers from 6 to 1024, not "${asked.join(' ')}"`);
  process.exit(2);
}
const site = await startStaticServer({ folder });
const browser = await launchChromium();
for (const nodes of sizes) {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  page.setDefaultTimeout(120_000);
  await page.goto(site.url);
  await waitForClock(page, 2);
  if (nodes !== DEFAULT_NODES) await startCluster(page, nodes);
  await waitForClock(page, SETTLED_S);
  await killNode(page, 'A');
  const times = /** @type {number[]} */ (await page.evaluate(FRAME_TIMES));
  console.log(JSON.stringify({ nodes, ...spreadOf(times) }));
  await page.close();
}
await browser.close();
await site.close();
