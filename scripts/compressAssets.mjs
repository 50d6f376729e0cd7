/**
 * Writes a gzip copy beside each script and style sheet of the built page. The npm package contains
 * only these copies, so that it stays below its size limit, and `staticFiles.mjs` serves them.
 */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { constants, gzipSync } from 'node:zlib';
import { GZIPPED } from '../src/bridge/ui/staticFiles.mjs';

/** @param {string} folder */
export function compressAssets(folder) {
  const level = constants.Z_BEST_COMPRESSION;
  for (const name of readdirSync(folder).filter((file) => GZIPPED.test(file))) {
    const path = join(folder, name);
    writeFileSync(`${path}.gz`, gzipSync(readFileSync(path), { level }));
  }
}
