/** What the scripts that measure the built page do with it. */

/** @typedef {import('@playwright/test').Page} Page */

/** An expression of the page: the run's clock, which reads `h:mm:ss.s` or less, in seconds. */
export const SECONDS = `(document.querySelector('[data-testid="clock"]')?.textContent ?? '').trim().split(':')
  .reduce((sum, part) => sum * 60 + Number.parseFloat(part), 0)`;

/**
 * @param {Page} page
 * @param {number} seconds
 */
export async function waitForClock(page, seconds) {
  await waitUntil(page, `${SECONDS} > ${seconds}`);
}

/**
 * @param {Page} page
 * @param {string} expression of the page
 */
export async function waitUntil(page, expression) {
  while (!(await page.evaluate(expression))) await page.waitForTimeout(50);
}

/**
 * @param {Page} page
 * @param {string} name
 */
export async function command(page, name) {
  await page.keyboard.press('Control+k');
  await page.getByRole('combobox', { name: 'Commands' }).fill(name);
  await page.getByRole('option').filter({ hasText: name }).first().click();
}

/**
 * Opens the form and fills in the counts; the caller starts it.
 *
 * @param {Page} page
 * @param {number} masters
 * @param {number} replicas of each
 */
export async function fillSetup(page, masters, replicas) {
  await page.getByRole('button', { name: 'Lessons and runs' }).click();
  await page.getByRole('button', { name: 'Your own setup…' }).click();
  const form = page.getByRole('dialog', { name: 'Your own setup' });
  await form.getByLabel('Masters', { exact: true }).fill(String(masters));
  await form.getByLabel('Replicas per master').fill(String(replicas));
  return form;
}

/**
 * @param {readonly number[]} times
 * @returns their median, 95th percentile and largest
 */
export function spreadOf(times) {
  const sorted = times.toSorted((a, b) => a - b);
  const [medianMs, p95Ms, mostMs] = [0.5, 0.95, 1].map((share) =>
    Math.round(sorted[Math.min(times.length - 1, Math.floor(times.length * share))] ?? 0),
  );
  return { times: times.length, medianMs, p95Ms, mostMs };
}
