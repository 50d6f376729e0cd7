/** A Vite plugin that gives Learn the titles and addresses of the guide's reference entries. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { slug } from 'github-slugger';
import { ROOT } from '../../bin/run.mjs';
import { ANSWERS } from '../../src/content/guide/answers/answers.table.ts';
import { titleOf } from '../build/site/titleOf.ts';

const MODULE = 'virtual:guide-links';

/** @returns {import('vite').Plugin} */
export function guideLinks() {
  return {
    name: 'slotscope:guide-links',
    resolveId: { filter: { id: /^virtual:guide-links$/ }, handler: () => `\0${MODULE}` },
    load: {
      filter: { id: /virtual:guide-links$/ },
      handler: () =>
        `export const GUIDE_LINKS = ${JSON.stringify({ en: readGuideLinks('en'), zh: readGuideLinks('zh') })};`,
    },
  };
}

/**
 * Each list maps an address, relative to the guide's folder, to its title.
 *
 * @param {'en' | 'zh'} language
 */
export function readGuideLinks(language) {
  const runbooks = readPage(language, 'README').matchAll(/^- \[(.+)\]\((runbook-.+)\.md\)$/gm);
  return {
    questions: Object.fromEntries(
      ANSWERS.map(({ name }) => [
        `answers/${name}.html`,
        titleOf(readPage(language, `answers/${name}`)),
      ]),
    ),
    errors: readEntries(language, 'errors'),
    troubleshooting: readEntries(language, 'troubleshooting'),
    runbooks: Object.fromEntries([...runbooks].map(([, title, page]) => [`${page}.html`, title])),
  };
}

/** @param {string} language @param {string} page */
function readEntries(language, page) {
  const headings = readPage(language, page).matchAll(/^### (.+?)(?: <a id="(.+)"><\/a>)?$/gm);
  return Object.fromEntries(
    [...headings].map(([, title = '', anchor = slug(title)]) => [
      `${page}.html#${anchor}`,
      title.replaceAll('`', ''),
    ]),
  );
}

/** @param {string} language @param {string} page */
function readPage(language, page) {
  return readFileSync(join(ROOT, 'guide', language, `${page}.md`), 'utf8');
}
