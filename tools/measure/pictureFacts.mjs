/**
 * What can be seen of the page in the README's picture, in words: every part with its place, every tab and every button that
 * stands there whatever the run does. The picture is old when today's page has others.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '../../scripts/run.mjs';

/** @typedef {{ readonly name: string, readonly box: readonly number[] }} Part */

const FILE = join(ROOT, 'docs/slotscope.json');

/**
 * Of a page that is open at the size of the picture.
 *
 * @param {import('@playwright/test').Page} page
 * @returns {Promise<readonly Part[]>}
 */
export function partsOf(page) {
  return page.evaluate(() =>
    [...document.querySelectorAll('header button, header select, [role=tab], section, nav')]
      .flatMap((element) => {
        const { x, y, width, height } = element.getBoundingClientRect();
        const label = element.getAttribute('aria-label') ?? element.textContent ?? '';
        // What a run, a moment or a choice fills in is no part of the page.
        const name = /\d/.test(label) ? '' : label.trim();
        return width * height === 0 || name === ''
          ? []
          : [{ name, box: [x, y, width, height].map(Math.round) }];
      })
      .toSorted((a, b) => (a.name < b.name ? -1 : 1)),
  );
}

/** @returns {readonly Part[]} */
export function partsOfPicture() {
  return JSON.parse(readFileSync(FILE, 'utf8'));
}

/** @param {readonly Part[]} parts */
export function keepParts(parts) {
  const lines = parts.map((part) => `  ${JSON.stringify(part)}`);
  writeFileSync(FILE, `[\n${lines.join(',\n')}\n]\n`);
}
