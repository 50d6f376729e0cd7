import { mkdirSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import {
  PACKAGE_ENTRIES,
  PACKAGE_FOLDER,
  writeLibraryFiles,
} from '../../tools/vite/packageFiles.ts';
import { cachedBundle, discardStaleBundle, singleFileConfig } from './cachedBundle.mjs';

const SOURCES = ['bin', 'src'];
const PACKAGE_SOURCES = [...SOURCES, 'vite.package.config.ts'];
/** The further folders that an entry point outside src and bin may import. */
const TOOL_SOURCES = [
  'test/support',
  'test/conformance',
  'test/content/lessons/challenges',
  'tools',
];

/**
 * Bundles a TypeScript entry point into one file, which starts and simulates faster than its sources. The bundle is
 * cached until the sources change.
 *
 * Dependencies stay external; only `bundlePackage` includes them.
 *
 * @param {string} entry
 * @returns {Promise<string>} the program's path
 */
export async function bundleNode(entry) {
  const name = basename(entry, '.ts');
  const sources = [entry, ...SOURCES, ...(/^(src|bin)\//.test(entry) ? [] : TOOL_SOURCES)];
  const folder = await cachedBundle(name, sources, () => singleFileConfig(name, entry));
  return join(folder, `${name}.mjs`);
}

/** @returns {Promise<string>} the folder of the package's build, which is cached in the same way */
export function bundlePackage() {
  return cachedBundle(
    'package',
    PACKAGE_SOURCES,
    async () => (await import('../../vite.package.config.ts')).default,
  );
}

/** An entry point that builds the package, which replaces it, and then loads its replacement. */
const PLACEHOLDER = `console.error('Building the slotscope package…');
const build = "await (await import('./scripts/build/bundleNode.mjs')).bundlePackage()";
const options = { cwd: require('node:path').join(__dirname, '../../..'), stdio: ['ignore', 2, 2] };
require('node:child_process').execFileSync(process.execPath, ['--input-type=module', '--eval', build], options);
delete require.cache[__filename];
module.exports = require(__filename);
`;

/** Makes the first use of a command or of the library build the package, unless it is up to date. */
export function deferPackage() {
  if (!discardStaleBundle('package', PACKAGE_SOURCES)) return;
  mkdirSync(PACKAGE_FOLDER, { recursive: true });
  for (const name of Object.keys(PACKAGE_ENTRIES))
    writeFileSync(join(PACKAGE_FOLDER, `${name}.cjs`), PLACEHOLDER);
  writeLibraryFiles(PACKAGE_FOLDER);
}
