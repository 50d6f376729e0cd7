import { join } from 'node:path';
import { fingerprintOf, readStamp, writeStamp } from './fingerprint.mjs';
import { ROOT, runTool } from '../../bin/run.mjs';
import { courseFolder, ROOT_DOCUMENTS, siteUrl } from '../../tools/vite/siteDocuments.mjs';

/** The files and folders that the page is built from. */
const SOURCES = [
  ...ROOT_DOCUMENTS,
  'docs',
  'guide',
  'index.html',
  'package.json',
  'package-lock.json',
  'public',
  'scripts/build',
  'src',
  'tools/build',
  'tools/vite',
  'tsconfig.base.json',
  'tsconfig.json',
  'vite.config.ts',
  'vite.site.config.ts',
];
/** The site's build adds to the playground's files. */
const PARTS = /** @type {const} */ (['playground', 'site']);
const STAMP = '.build/page.fingerprint';
const BUILD_ENV = {
  // Test runners set NODE_ENV to `test`, which would select React's development build.
  NODE_ENV: 'production',
};

/** The output folder of the playground and the site. */
export const DIST = join(ROOT, 'dist');

/**
 * Runs the playground's or the site's build.
 *
 * @param {'playground' | 'site'} part
 * @param {{ outDir?: string, env?: Record<string, string>, hasLowPriority?: boolean }} [options]
 * @returns {Promise<boolean>} false when the build failed
 */
export async function buildPart(part, { outDir = DIST, env, hasLowPriority = false } = {}) {
  const config = part === 'site' ? 'vite.site.config.ts' : 'vite.config.ts';
  const args = ['build', '-c', config, '--configLoader=native', '-l', 'warn', '--outDir', outDir];
  const options = { env: { ...BUILD_ENV, ...env }, hasLowPriority };
  return (await runTool('vite/bin/vite.js', args, options)) === 0;
}

/**
 * Builds the parts that dist lacks, up to this one. A build with other sources, another URL or another
 * course is out of date, and so is one whose files have been edited.
 *
 * @param {'playground' | 'site'} [last]
 * @returns {Promise<boolean>} false when a build failed
 */
export async function ensurePageIsBuilt(last = 'site', hasLowPriority = false) {
  const inputs = [fingerprintOf(SOURCES), fingerprintOf(['.'], courseFolder()), siteUrl()];
  const fingerprint = () => [...inputs, fingerprintOf(['dist'])].join(' ');
  const [builtPart = '', builtFingerprint] = readStamp(STAMP)?.split('\n') ?? [];
  const next =
    builtFingerprint === fingerprint() ? PARTS.findIndex((part) => part === builtPart) + 1 : 0;
  for (const part of PARTS.slice(next, PARTS.indexOf(last) + 1)) {
    console.error(`Building the ${part === 'site' ? 'guide and the manual' : part}…`);
    if (!(await buildPart(part, { hasLowPriority }))) return false;
    writeStamp(STAMP, `${part}\n${fingerprint()}`);
  }
  return true;
}
