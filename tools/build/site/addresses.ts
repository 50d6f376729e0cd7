/** The address of each document on the site, and the links between them. */
import { posix } from 'node:path';
import { GUIDE_FOLDERS } from '../../../src/model/protocol/guideFolders.ts';
import type { SiteLanguage } from '../../../src/page/site/words.ts';

/** The Markdown of each page, by its path in the project. */
export type Documents = ReadonlyMap<string, string>;

export function languageOf(source: string): SiteLanguage {
  return source.includes('/zh/') ? 'zh' : 'en';
}

/** @param source the path of a Markdown file in the project */
export function addressOf(source: string): string {
  if (source === 'README.md') return 'manual/about.html';
  const name = source
    .replace(/README\.md$/, 'index.md')
    .replace(/\.md$/, '.html')
    .toLowerCase();
  if (name.startsWith('guide/'))
    return name.replace(/^guide\/\w+/, GUIDE_FOLDERS[languageOf(source)]);
  return `manual/${name.replace(/^docs\//, '')}`;
}

/** @returns the address of the same page in the other language, if there is one */
export function findTranslation(
  source: string,
  documents: ReadonlyMap<string, string>,
): string | null {
  const folders = source.startsWith('guide/') ? ['guide/en/', 'guide/zh/'] : ['docs/', 'docs/zh/'];
  const [own = '', other = ''] = languageOf(source) === 'en' ? folders : folders.toReversed();
  const translated = source.replace(own, other);
  return translated !== source && documents.has(translated) ? addressOf(translated) : null;
}

/** The relative path to the root of the site or the project, as seen from a file in it. */
export function rootOf(path: string): string {
  return '../'.repeat(path.split('/').length - 1);
}

/**
 * Translates a link of a document. A link to `index.html` leads to the playground.
 *
 * @returns null for a file that the site does not have, such as source code
 */
export function linkFrom(
  source: string,
  href: string,
  documents: ReadonlyMap<string, string>,
): string | null {
  if (/^(#|[a-z]+:)/.test(href)) return href;
  const [file = '', anchor] = href.split('#');
  const target = posix.join(posix.dirname(source), file);
  const fragment = anchor === undefined ? '' : `#${anchor}`;
  const root = rootOf(addressOf(source));
  if (target === 'index.html') return root + fragment;
  const isOnSite = documents.has(target) || target.startsWith('docs/pictures/');
  return isOnSite ? root + addressOf(target) + fragment : null;
}
