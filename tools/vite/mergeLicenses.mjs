/** A Vite plugin that merges identical licence texts in the list of third-party licences. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/**
 * @param {string} fileName the licence list, which has a level-2 heading for each package
 * @returns {import('vite').Plugin}
 */
export function mergeLicenses(fileName) {
  return {
    name: 'slotscope:merge-licenses',
    apply: 'build',
    writeBundle({ dir = '' }) {
      const path = join(dir, fileName);
      if (existsSync(path)) writeFileSync(path, merged(readFileSync(path, 'utf8')));
    },
  };
}

/** @param {string} list */
function merged(list) {
  const [head = '', ...sections] = list.split(/\n(?=## )/);
  /** @type {Map<string, string[]>} */
  const headings = new Map();
  for (const section of sections) {
    const [heading = '', ...lines] = section.split('\n');
    const text = lines.join('\n').trim();
    headings.set(text, [...(headings.get(text) ?? []), heading]);
  }
  return [head, ...[...headings].map(([text, all]) => `${all.join('\n')}\n\n${text}\n`)].join('\n');
}
