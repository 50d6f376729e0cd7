import { createHash, randomUUID } from 'node:crypto';
import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';

const require = createRequire(import.meta.url);
/** @type {string} */
const SWC_VERSION = require('@swc/wasm-typescript/package.json').version;

/**
 * Returns a file's code without its types. Results are cached by the hash of the source, and swc is
 * loaded only on a cache miss.
 *
 * @param {string} filename
 * @param {string} cacheFolder
 * @returns {string}
 */
export function stripWithCache(filename, cacheFolder) {
  const source = readFileSync(filename, 'utf8');
  const hash = createHash('sha256').update(SWC_VERSION).update(source).digest('hex');
  const entry = join(cacheFolder, hash);
  try {
    return readFileSync(entry, 'utf8');
  } catch {
    /** @type {typeof import('@swc/wasm-typescript')} */
    const swc = require('@swc/wasm-typescript');
    const { code } = swc.transformSync(source, { mode: 'strip-only', filename });
    saveEntry(entry, code);
    return code;
  }
}

/**
 * The rename is atomic, so a concurrent process never reads part of an entry.
 *
 * @param {string} entry
 * @param {string} code
 */
function saveEntry(entry, code) {
  const temporary = `${entry}.${randomUUID()}`;
  try {
    mkdirSync(dirname(entry), { recursive: true });
    writeFileSync(temporary, code);
    renameSync(temporary, entry);
  } catch {
    // A read-only checkout works without the cache.
  }
}
