/**
 * Writes a Brotli copy beside each script and style sheet of the built page. The npm package
 * contains only these copies, to stay below its size limit, and `staticFiles.mjs` serves them.
 */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { brotliCompressSync, constants } from 'node:zlib';
import { COMPRESSED } from '../src/bridge/ui/staticFiles.mjs';

/** @param {string} folder */
export function compressAssets(folder) {
  // The highest quality, 11, takes much longer for little gain.
  const params = { [constants.BROTLI_PARAM_QUALITY]: 10 };
  for (const name of readdirSync(folder).filter((file) => COMPRESSED.test(file))) {
    const path = join(folder, name);
    writeFileSync(`${path}.br`, brotliCompressSync(readFileSync(path), { params }));
  }
}
