import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { ROOT } from '../../bin/run.mjs';

/**
 * Hashes a set of sources, to detect whether a build is out of date.
 *
 * It hashes contents rather than modification times, so it is correct after a fresh clone, a branch
 * switch or a deleted file.
 *
 * @param {readonly string[]} paths files and folders of the project; missing ones are skipped
 * @param {string} [root] the folder that has these paths; its own location is not hashed
 * @returns {string}
 */
export function fingerprintOf(paths, root = ROOT) {
  const hash = createHash('sha256');
  for (const path of paths) addPath(hash, root, path);
  return hash.digest('hex');
}

/**
 * @param {import('node:crypto').Hash} hash
 * @param {string} root
 * @param {string} path
 */
function addPath(hash, root, path) {
  const stats = statSync(join(root, path), { throwIfNoEntry: false });
  if (stats?.isDirectory()) {
    for (const name of readdirSync(join(root, path)).toSorted())
      addPath(hash, root, `${path}/${name}`);
  } else if (stats) {
    hash.update(`${path}\0${stats.size}\0`).update(readFileSync(join(root, path)));
  }
}

/**
 * @param {string} stamp the file that stores a fingerprint
 * @returns {string | undefined}
 */
export function readStamp(stamp) {
  const path = join(ROOT, stamp);
  return existsSync(path) ? readFileSync(path, 'utf8') : undefined;
}

/**
 * @param {string} stamp
 * @param {string} fingerprint
 */
export function writeStamp(stamp, fingerprint) {
  mkdirSync(dirname(join(ROOT, stamp)), { recursive: true });
  writeFileSync(join(ROOT, stamp), fingerprint);
}
