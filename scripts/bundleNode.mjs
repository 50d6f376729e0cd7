import { existsSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { CONSTANTS, constantFunctions } from './constantFunctions.mjs';
import { fingerprintOf, readStamp, writeStamp } from './fingerprint.mjs';
import { foldConstants } from './foldConstants.mjs';
import { ROOT } from './run.mjs';

const SOURCES = [
  'package-lock.json',
  'scripts/bundleNode.mjs',
  'scripts/constantFunctions.mjs',
  'scripts/foldConstants.mjs',
  'src',
  'test/support',
  'test/conformance',
  'tools',
];

/** The programs of the package, by the names of their files. */
const PACKAGE_ENTRIES = {
  bridge: 'src/bridge/bridge.ts',
  try: 'src/cli/try.ts',
  index: 'src/bridge/library/index.ts',
  child: 'src/bridge/library/child.ts',
};

/**
 * Makes one program of a TypeScript entry, once for each state of the sources: Node 20 strips no types.
 *
 * Packages stay outside, but for `ws`: the bridge runs where nothing is installed beside it.
 *
 * @param {string} entry
 * @returns {Promise<string>} the program's path
 */
export async function bundleNode(entry) {
  const name = basename(entry, '.ts');
  const folder = await bundle(name, { [name]: entry }, { codeSplitting: false });
  return join(folder, `${name}.mjs`);
}

/**
 * Makes the programs of the package. They share one copy of the engine, and are minified like the page's.
 *
 * @returns {Promise<string>} their folder
 */
export function bundlePackage() {
  const minify = { compress: true, mangle: true, codegen: { removeWhitespace: true } };
  const output = { minify, comments: false, chunkFileNames: 'shared-[hash].mjs' };
  return bundle('package', PACKAGE_ENTRIES, output);
}

/**
 * @typedef {import('vite').Rolldown.OutputOptions} Output
 *
 * @param {string} name of the folder
 * @param {Record<string, string>} entries
 * @param {Output} output
 */
async function bundle(name, entries, output) {
  const folder = join(ROOT, '.build/node', name);
  const stamp = `.build/node/${name}.fingerprint`;
  const fingerprint = fingerprintOf([...Object.values(entries), ...SOURCES]);
  const isThere = Object.keys(entries).every((file) => existsSync(join(folder, `${file}.mjs`)));
  if (isThere && readStamp(stamp) === fingerprint) return folder;

  // Built aside and moved: two runs at once must not see half a bundle.
  const aside = `${folder}.${process.pid}`;
  await build(entries, aside, output);
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(join(folder, '..'), { recursive: true });
  renameSync(aside, folder);
  writeStamp(stamp, fingerprint);
  return folder;
}

/**
 * @param {Record<string, string>} input
 * @param {string} outDir
 * @param {Output} output
 */
async function build(input, outDir, output) {
  const vite = await import('vite');
  await vite.build({
    configFile: false,
    root: ROOT,
    logLevel: 'warn',
    plugins: [foldConstants(), constantFunctions()],
    ssr: { noExternal: ['ws'] },
    build: {
      ssr: true,
      outDir,
      target: 'node20',
      sourcemap: true,
      minify: false,
      license: { fileName: 'licenses.md' },
      copyPublicDir: false,
      rolldownOptions: {
        ...CONSTANTS,
        input,
        output: { ...CONSTANTS.output, entryFileNames: '[name].mjs', ...output },
        // Advice of a busy machine would stand among the program's own output.
        checks: { pluginTimings: false },
      },
    },
  });
}
