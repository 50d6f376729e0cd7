/** The inputs of the site: its documents, its URL and its course. */
import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { ROOT } from '../../bin/run.mjs';

export const ROOT_DOCUMENTS = [
  'README.md',
  'ARCHITECTURE.md',
  'CHANGELOG.md',
  'CONTRIBUTING.md',
  'SECURITY.md',
];

/** @returns {ReadonlyMap<string, string>} the Markdown of each page, by its path in the project */
export function readDocuments() {
  const inFolders = ['docs', 'guide'].flatMap((folder) =>
    readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' })
      .filter((path) => path.endsWith('.md'))
      .map((path) => `${folder}/${path.replaceAll('\\', '/')}`),
  );
  const paths = [...ROOT_DOCUMENTS, ...inFolders.toSorted()];
  return new Map(
    paths.map((path) => [path, readFileSync(join(ROOT, path), 'utf8').replaceAll('\r\n', '\n')]),
  );
}

/** @returns {string | null} the `--url` of the build, with a final slash */
export function siteUrl() {
  const url = process.env['SLOTSCOPE_URL_OF'] ?? '';
  return url === '' ? null : url.replace(/\/*$/, '/');
}

/** @returns {string} the `--course` of the build */
export function courseFolder() {
  return resolve(ROOT, process.env['SLOTSCOPE_COURSE'] || 'course');
}
