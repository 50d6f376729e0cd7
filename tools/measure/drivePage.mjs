/** Helpers that drive the built page for the measurement scripts. */

/** @typedef {import('@playwright/test').Page} Page */

/**
 * A JavaScript expression, evaluated in the page, that returns the run's clock in seconds. It
 * parses `h:mm:ss.s` or a shorter form.
 */
export const SECONDS = `(document.querySelector('[data-testid="clock"]')?.textContent ?? '').trim().split(':')
  .reduce((sum, part) => sum * 60 + Number.parseFloat(part), 0)`;

/**
 * A JavaScript expression, evaluated in the page, that is true once all phases of the failover on
 * the timeline have ended.
 */
export const IS_FAILOVER_OVER = `(document.querySelector('[data-phase]') !== null &&
  document.querySelector('[data-phase]:not([data-state="done"], [data-state="skipped"])') === null)`;

/**
 * @param {Page} page
 * @param {number} seconds
 */
export async function waitForClock(page, seconds) {
  await waitUntil(page, `${SECONDS} > ${seconds}`);
}

/**
 * @param {Page} page
 * @param {string} expression evaluated in the page
 */
export async function waitUntil(page, expression) {
  while (!(await page.evaluate(expression))) await page.waitForTimeout(50);
}

/**
 * Runs a command from the page's command palette.
 *
 * @param {Page} page
 * @param {string} name
 */
export async function command(page, name) {
  await page.keyboard.press('Control+k');
  await page.getByRole('combobox', { name: 'Commands' }).fill(name);
  await page.getByRole('option').filter({ hasText: name }).first().click();
}

/**
 * Opens the setup form and fills in the counts. The caller starts the run.
 *
 * @param {Page} page
 * @param {number} masters
 * @param {number} replicas per master
 */
export async function fillSetup(page, masters, replicas) {
  await command(page, 'New cluster…');
  const form = page.getByRole('dialog').filter({ has: page.getByLabel('Replicas per master') });
  await form.getByLabel('Masters', { exact: true }).fill(String(masters));
  await form.getByLabel('Replicas per master').fill(String(replicas));
  return form;
}

/**
 * @param {Page} page
 * @param {string} name the name of a node that the "Kill a node" menu lists
 */
export async function killNode(page, name) {
  await page.getByRole('button', { name: 'Kill a node' }).click();
  await page.getByRole('menuitem', { name: new RegExp(`^Kill ${name}(?![A-Z/])`) }).click();
}

/**
 * Shows the whole run on the failover timeline and focuses its cursor, so that Shift+ArrowLeft rewinds by a tenth of the run.
 *
 * @param {Page} page
 */
export async function focusTimeCursor(page) {
  await page.getByRole('button', { name: 'Whole run', exact: true }).click();
  await page.getByRole('slider', { name: 'Time cursor of the failover timeline' }).focus();
}

/** @param {readonly number[]} values */
export function median(values) {
  return values.toSorted((a, b) => a - b)[values.length >> 1] ?? Number.NaN;
}

/**
 * @param {readonly number[]} times
 * @returns the median, 95th percentile and maximum
 */
export function spreadOf(times) {
  const sorted = times.toSorted((a, b) => a - b);
  const [medianMs, p95Ms, mostMs] = [0.5, 0.95, 1].map((share) =>
    Math.round(sorted[Math.min(times.length - 1, Math.floor(times.length * share))] ?? 0),
  );
  return { times: times.length, medianMs, p95Ms, mostMs };
}
