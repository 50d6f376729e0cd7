import {
  copyFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { createRequire } from 'node:module';
import { basename, join } from 'node:path';
import { CONSTANTS, constantFunctions } from '../../tools/vite/constantFunctions.mjs';
import { fingerprintOf, readStamp, writeStamp } from './fingerprint.mjs';
import { foldConstants } from '../../tools/vite/foldConstants.mjs';
import { ROOT } from '../../bin/run.mjs';
import { webMediaTypes } from '../../tools/vite/webMediaTypes.mjs';

const SOURCES = [
  'package-lock.json',
  'scripts/build/bundleNode.mjs',
  'bin',
  'src',
  'tools/vite/constantFunctions.mjs',
  'tools/vite/foldConstants.mjs',
  'tools/vite/webMediaTypes.mjs',
];
/** The further folders that an entry point outside src and bin may import. */
const TOOL_SOURCES = ['test/support', 'test/conformance', 'test/lessons/challenges', 'tools'];

const LIBRARY = join(ROOT, 'src/bridge/library');

/** The package's entry points, by output file name. */
const PACKAGE_ENTRIES = {
  bridge: 'src/bridge/bridge.ts',
  check: 'src/cli/check.ts',
  try: 'src/cli/try.ts',
  merge: 'src/cli/merge.ts',
  serve: 'bin/servePage.mjs',
  index: 'src/bridge/library/index.ts',
  child: 'src/bridge/library/child.ts',
};

/**
 * Bundles a TypeScript entry point into one file, because Node 20 cannot strip types. The bundle is
 * cached until the sources change.
 *
 * Dependencies stay external; only `bundlePackage` includes them.
 *
 * @param {string} entry
 * @returns {Promise<string>} the program's path
 */
export async function bundleNode(entry) {
  const name = basename(entry, '.ts');
  const folder = await bundle(name, { [name]: entry }, { codeSplitting: false }, []);
  return join(folder, `${name}.mjs`);
}

/**
 * Bundles the package's entry points. They share one copy of the engine, are minified like the
 * page, and include all their dependencies. They are CommonJS, which Jest needs, and `index.mjs`
 * passes the library on to ES modules, so that a process never loads two copies of it.
 *
 * @returns {Promise<string>} their folder
 */
export function bundlePackage() {
  const minify = { compress: true, mangle: true, codegen: { removeWhitespace: true } };
  /** @type {Output} */
  const output = {
    minify,
    comments: false,
    format: 'cjs',
    strict: true,
    dynamicImportInCjs: false,
    entryFileNames: '[name].cjs',
    chunkFileNames: 'shared-[hash].cjs',
  };
  return bundle('package', PACKAGE_ENTRIES, output, true, addLibraryFiles);
}

/**
 * Adds the entry point for ES modules, the types and QuickJS's WebAssembly, and reformats the library's entry.
 *
 * @param {string} folder
 */
async function addLibraryFiles(folder) {
  const { minifySync } = await import('vite');
  const wasm = createRequire(import.meta.url).resolve('@jitl/quickjs-wasmfile-release-sync/wasm');
  copyFileSync(wasm, join(folder, 'quickjs.wasm'));
  // Node prints the line that threw an uncaught error, so the library's own lines must be short.
  const entry = join(folder, 'index.cjs');
  const keepLines = { compress: false, mangle: false, codegen: { removeWhitespace: false } };
  writeFileSync(entry, minifySync(entry, readFileSync(entry, 'utf8'), keepLines).code);
  const types = readFileSync(join(LIBRARY, 'slotscope.d.ts'), 'utf8');
  const names = [...types.matchAll(/^export declare function (\w+)/gm)].map(([, name]) => name);
  const wrapper = `import library from './index.cjs';\nexport const { ${names.join(', ')} } = library;\n`;
  writeFileSync(join(folder, 'index.mjs'), wrapper);
  writeFileSync(join(folder, 'slotscope.d.mts'), `export * from './slotscope.cjs';\n`);
  for (const file of readdirSync(LIBRARY).filter((name) => name.endsWith('.d.ts'))) {
    const text = readFileSync(join(LIBRARY, file), 'utf8').replaceAll(".js';", ".cjs';");
    writeFileSync(join(folder, file.replace('.d.ts', '.d.cts')), text);
  }
}

/**
 * @typedef {import('vite').Rolldown.OutputOptions} Output
 *
 * @param {string} name the name of the output folder
 * @param {Record<string, string>} entries
 * @param {Output} output
 * @param {string[] | true} noExternal the dependencies to include, or true for all
 * @param {(folder: string) => Promise<void>} complete adds further files to the built folder
 */
async function bundle(name, entries, output, noExternal, complete = async () => {}) {
  const folder = join(ROOT, '.build/node', name);
  const stamp = `.build/node/${name}.fingerprint`;
  const paths = Object.values(entries);
  const isShipped = paths.every((path) => /^(src|bin)\//.test(path));
  const fingerprint = fingerprintOf([...paths, ...SOURCES, ...(isShipped ? [] : TOOL_SOURCES)]);
  const extension = output.format === 'cjs' ? 'cjs' : 'mjs';
  const isFresh = () =>
    readStamp(stamp) === fingerprint &&
    Object.keys(entries).every((file) => existsSync(join(folder, `${file}.${extension}`)));
  if (isFresh()) return folder;

  // Build in a temporary folder and rename it, so that a concurrent run never sees a partial
  // bundle.
  const aside = `${folder}.${process.pid}`;
  await build(entries, aside, output, noExternal);
  await complete(aside);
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
 * @param {Record<string, string>} input
 * @param {string} outDir
 * @param {Output} output
 * @param {string[] | true} noExternal
 */
async function build(input, outDir, output, noExternal) {
  const vite = await import('vite');
  await vite.build({
    configFile: false,
    root: ROOT,
    logLevel: 'warn',
    plugins: [foldConstants(), constantFunctions(), webMediaTypes()],
    ssr: { noExternal },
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
        // Disable plugin timing warnings, which on a busy machine would be mixed into the program's
        // own output.
        checks: { pluginTimings: false },
      },
    },
  });
}
