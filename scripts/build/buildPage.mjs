import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { fingerprintOf, readStamp, writeStamp } from './fingerprint.mjs';
import { ROOT, runTool } from '../../bin/run.mjs';
import { ROOT_DOCUMENTS } from '../../tools/vite/siteDocuments.mjs';

/** The files and folders that the page is built from. */
const SOURCES = [
  ...ROOT_DOCUMENTS,
  'course',
  'docs',
  'guide',
  'index.html',
  'package.json',
  'package-lock.json',
  'public',
  'scripts',
  'src',
  'tools/build',
  'tools/vite',
  'tsconfig.base.json',
  'tsconfig.json',
  'vite.config.ts',
];
const STAMP = '.build/page.fingerprint';

/** The output folder of the built page. */
export const DIST = join(ROOT, 'dist');

/**
 * Builds the page into dist, unless an up-to-date build exists.
 *
 * @returns {Promise<boolean>} false when the build failed
 */
export async function ensurePageIsBuilt() {
  const fingerprint = fingerprintOf(SOURCES);
  const isFresh = existsSync(join(DIST, 'index.html')) && readStamp(STAMP) === fingerprint;
  if (isFresh) return true;
  // Test runners set NODE_ENV to `test`, which would select React's development build.
  const env = { NODE_ENV: 'production' };
  if ((await runTool('vite/bin/vite.js', ['build'], { env })) !== 0) return false;
  writeStamp(STAMP, fingerprint);
  return true;
}
