/**
 * The page layout in the README's screenshot: the name and position of each region, tab and button
 * that does not depend on the run. The screenshot is out of date when the current page has a
 * different layout.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '../../bin/run.mjs';

/** @typedef {{ readonly name: string, readonly box: readonly number[] }} Part */

const FILE = join(ROOT, 'docs/slotscope.json');
const CHARTS = ['slot-ownership', 'replication-lag', 'failover-timeline'];

/**
 * Lists the names and positions of the page's regions and controls, once its charts have loaded.
 * The page must be open at the size of the README's screenshot.
 *
 * @param {import('@playwright/test').Page} page
 * @returns {Promise<readonly Part[]>}
 */
export async function partsOf(page) {
  for (const chart of CHARTS) await page.getByTestId(chart).first().waitFor();
  return page.evaluate(() =>
    [...document.querySelectorAll('header button, header select, [role=tab], section, nav')]
      .flatMap((element) => {
        const { x, y, width, height } = element.getBoundingClientRect();
        const label = element.getAttribute('aria-label') ?? element.textContent ?? '';
        // Skip labels with digits, which depend on the run, the time or the selection.
        const name = /\d/.test(label) ? '' : label.trim();
        return width * height === 0 || name === ''
          ? []
          : [{ name, box: [x, y, width, height].map(Math.round) }];
      })
      .toSorted((a, b) => (a.name < b.name ? -1 : 1)),
  );
}

/**
 * Returns the page layout that was stored when the README's screenshot was taken.
 *
 * @returns {readonly Part[]}
 */
export function partsOfPicture() {
  return JSON.parse(readFileSync(FILE, 'utf8'));
}

/**
 * Stores the page layout that belongs to the README's screenshot.
 *
 * @param {readonly Part[]} parts
 */
export function keepParts(parts) {
  const lines = parts.map((part) => `  ${JSON.stringify(part)}`);
  writeFileSync(FILE, `[\n${lines.join(',\n')}\n]\n`);
}
