import { createHash } from 'node:crypto';
import { readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join, sep } from 'node:path';

/** Path of the service worker in a build. */
export const SERVICE_WORKER = 'serviceWorker.js';
const MARK = '{"OFFLINE_FILES":""}';

/**
 * A Vite plugin that writes the list of the build's files, with their hashes, into the service
 * worker.
 *
 * @returns {import('vite').Plugin}
 */
export function offlineFiles() {
  return {
    name: 'slotscope:offline-files',
    apply: 'build',
    writeBundle: {
      order: 'post',
      handler({ dir = 'dist' }) {
        const paths = readdirSync(dir, { recursive: true, withFileTypes: true })
          .filter((entry) => entry.isFile())
          .map((entry) => join(entry.parentPath, entry.name).slice(dir.length + 1))
          .map((path) => path.replaceAll(sep, '/'))
          // Skip the link-preview pages, which only redirect to the main page, and the guide and the
          // manual, which would slow down the playground's first visit.
          .filter(
            (path) => !/^(l\/|guide\/|manual\/|preview|sitemap)|(^|\/)\.|\.(map|md)$/.test(path),
          )
          .filter((path) => path !== SERVICE_WORKER);
        const sums = paths.toSorted().map((path) => [
          path,
          createHash('sha256')
            .update(readFileSync(join(dir, path)))
            .digest('hex'),
        ]);
        const worker = join(dir, SERVICE_WORKER);
        const code = readFileSync(worker, 'utf8');
        if (!code.includes(MARK)) throw new Error(`${worker} has no placeholder for the file list`);
        writeFileSync(worker, code.replace(MARK, JSON.stringify(Object.fromEntries(sums))));
      },
    },
  };
}
