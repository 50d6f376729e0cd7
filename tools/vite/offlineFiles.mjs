import { createHash } from 'node:crypto';
import { readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** Path of the service worker in a build. */
export const SERVICE_WORKER = 'serviceWorker.js';
const MARK = '{"OFFLINE_FILES":""}';

/**
 * A Vite plugin that runs `writeOfflineList` on the finished build.
 *
 * @returns {import('vite').Plugin}
 */
export function offlineFiles() {
  return {
    name: 'slotscope:offline-files',
    apply: 'build',
    writeBundle: { order: 'post', handler: ({ dir = 'dist' }) => writeOfflineList(dir) },
  };
}

/**
 * Writes the build's ID into the page, and the ID and the hashes of the playground's files into the
 * service worker. The page has an ID instead of a hash, because some hosts edit HTML. No other file is
 * listed: a host does not serve its own configuration, such as `_headers`, and the guide and the manual
 * would slow down the first visit.
 *
 * @param {string} folder
 */
export function writeOfflineList(folder) {
  const assets = readdirSync(join(folder, 'assets')).filter((name) => !/^\.|\.map$/.test(name));
  const paths = ['icon.svg', 'manifest.webmanifest', ...assets.map((name) => `assets/${name}`)];
  const hashes = Object.fromEntries(
    paths.toSorted().map((path) => [path, sha256(readFileSync(join(folder, path)))]),
  );
  const page = join(folder, 'index.html');
  const worker = join(folder, SERVICE_WORKER);
  const html = readFileSync(page, 'utf8');
  const code = readFileSync(worker, 'utf8');
  if (!code.includes(MARK)) throw new Error(`${worker} has no placeholder for the file list`);
  const id = sha256(html + code + JSON.stringify(hashes)).slice(0, 16);
  const marker = `<meta name="slotscope-build" content="${id}" />`;
  writeFileSync(page, html.replace('</head>', `  ${marker}\n  </head>`));
  writeFileSync(worker, code.replace(MARK, JSON.stringify({ id, hashes })));
}

/** @param {string | Buffer} content */
function sha256(content) {
  return createHash('sha256').update(content).digest('hex');
}
