import { existsSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '../../bin/run.mjs';
import { fingerprintOf, readStamp, writeStamp } from './fingerprint.mjs';

const BUNDLER_SOURCES = ['package-lock.json', 'scripts/build', 'tools/vite'];

/**
 * Builds a bundle for Node, unless its sources are unchanged since the last build.
 *
 * @param {string} name the name of the output folder
 * @param {readonly string[]} sources the files and folders that the bundle may import
 * @param {() => Promise<import('vite').InlineConfig>} loadConfig
 * @param {(folder: string) => Promise<void>} [complete] adds further files to the built folder
 * @returns {Promise<string>} the output folder
 */
export async function cachedBundle(name, sources, loadConfig, complete) {
  const folder = join(ROOT, '.build/node', name);
  const stamp = `.build/node/${name}.fingerprint`;
  const fingerprint = fingerprintOf([...sources, ...BUNDLER_SOURCES]);
  const isFresh = () => readStamp(stamp) === fingerprint && existsSync(folder);
  if (isFresh()) return folder;

  // Build in a temporary folder and rename it, so that a concurrent run never sees a partial
  // bundle.
  const aside = `${folder}.${process.pid}`;
  const { build, mergeConfig } = await import('vite');
  const options = { configFile: false, root: ROOT, logLevel: 'warn', build: { outDir: aside } };
  await build(mergeConfig(await loadConfig(), options));
  await complete?.(aside);
  // A concurrent run may have finished the same bundle, and may be using it now.
  if (isFresh()) {
    rmSync(aside, { recursive: true });
    return folder;
  }
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(join(folder, '..'), { recursive: true });
  renameSync(aside, folder);
  writeStamp(stamp, fingerprint);
  return folder;
}

/**
 * Deletes a bundle, unless its sources are unchanged since it was built.
 *
 * @param {string} name
 * @param {readonly string[]} sources
 * @returns {boolean} false if the bundle stays
 */
export function discardStaleBundle(name, sources) {
  const folder = join(ROOT, '.build/node', name);
  const stamp = existsSync(folder) ? readStamp(`.build/node/${name}.fingerprint`) : undefined;
  if (stamp !== undefined && stamp === fingerprintOf([...sources, ...BUNDLER_SOURCES]))
    return false;
  for (const path of [`${folder}.fingerprint`, folder])
    rmSync(path, { recursive: true, force: true });
  return true;
}

/**
 * Returns the configuration of a bundle that is one ES module. Its dependencies stay external.
 *
 * @param {string} name the output file's name, without `.mjs`
 * @param {string} input
 */
export async function singleFileConfig(name, input) {
  const { mergeConfig } = await import('vite');
  const { NODE_BUILD } = await import('../../tools/vite/nodeBuild.ts');
  const output = { entryFileNames: `${name}.mjs`, codeSplitting: false };
  return mergeConfig(NODE_BUILD, {
    build: { sourcemap: true, rolldownOptions: { input, output } },
  });
}
