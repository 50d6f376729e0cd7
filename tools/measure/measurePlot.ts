/**
 * Measures the plot of the outage against four node timeouts and two cluster sizes: the time until
 * every point has a run, and until the finding appears.
 */
import { loadavg } from 'node:os';
import type { Page } from '@playwright/test';
import * as ui from '../../test/e2e/ui.ts';
import { waitUntil } from './drivePage.ts';
import type { Harness } from './Harness.ts';
import { report } from './results.ts';

export const PLOT_QUESTION = {
  question: 1,
  settings: 'clients 1; rate 2; reads 0',
  factors: [
    { setting: 'cluster-node-timeout', values: [1000, 2000, 5000, 10_000] },
    { setting: 'masters', values: [3, 12] },
  ],
  cases: [{ faults: ['0 kill A'] }],
  seeds: 20,
};
const FINDING = '[data-testid="verdict"][aria-busy="false"]';
const WAIT_MS = 900_000;

/** The page takes the times itself, because polling would add its own delay. */
async function timeAction(page: Page, points: number, act: () => Promise<unknown>) {
  await page.evaluate(`{
    const times = (window.times = {});
    let beganMs = 0;
    for (const type of ['click', 'input'])
      addEventListener(type, ({ timeStamp }) => (beganMs ||= timeStamp), { capture: true });
    new MutationObserver(() => {
      const sinceMs = Math.round(performance.now() - beganMs);
      if (document.querySelector('[data-points="${points}"]')) times.curveMs ??= sinceMs;
      if (times.curveMs && document.querySelector('${FINDING}')) times.findingMs ??= sinceMs;
    }).observe(document.body, { attributes: true, childList: true, subtree: true });
  }`);
  await act();
  await page.locator(`[data-points="${points}"]`).waitFor({ timeout: WAIT_MS });
  await page.locator(FINDING).waitFor({ timeout: WAIT_MS });
  await waitUntil(page, 'times.findingMs > 0');
  return { ...(await page.evaluate<object>('times')), loadAverage: loadavg()[0]?.toFixed(1) };
}

export async function measurePlot(harness: Harness): Promise<void> {
  const first = await harness.openPage(3);
  await ui.killAButton(first).click();
  await ui.openTimeoutSlider(first);
  const offer = first.getByRole('button', { name: /^Plot the outage/ }).first();
  await offer.waitFor();
  report({ from: 'the slider', runs: 80, ...(await timeAction(first, 4, () => offer.click())) });
  const addFactor = () => first.getByRole('combobox', { name: 'And vary' }).selectOption('masters');
  report({ from: 'a second factor', runs: 160, ...(await timeAction(first, 8, addFactor)) });
  await first.close();
  for (const seeds of [20, 200]) {
    const page = await harness.newPage();
    const link = Buffer.from(JSON.stringify({ ...PLOT_QUESTION, seeds })).toString('base64url');
    await page.goto(`${await harness.url()}#ask.${link}?draft`);
    const start = () => page.getByRole('button', { name: /^Start \d/ }).click();
    report({ from: 'a link', runs: 8 * seeds, ...(await timeAction(page, 8, start)) });
    await page.close();
  }
}
