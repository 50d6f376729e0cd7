/** The package's entry points, and its files that the bundler does not write. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin } from 'vite';
import { ROOT } from '../../bin/run.mjs';

export const PACKAGE_FOLDER = join(ROOT, '.build/node/package');
/** The entry points, by output file name. */
export const PACKAGE_ENTRIES = {
  bridge: 'src/node/bridge/bridge.ts',
  check: 'src/node/cli/check.ts',
  try: 'src/node/cli/try.ts',
  merge: 'src/node/cli/merge.ts',
  serve: 'bin/servePage.mjs',
  index: 'src/node/bridge/library/index.ts',
  child: 'src/node/bridge/library/child.ts',
};

const LIBRARY = join(ROOT, 'src/node/bridge/library');

/** A Vite plugin that runs `writeLibraryFiles`, and reformats the library's entry point. */
export function packageFiles(): Plugin {
  return {
    name: 'slotscope:package-files',
    async writeBundle({ dir = PACKAGE_FOLDER }) {
      const { minifySync } = await import('vite');
      // Node prints the line that threw an uncaught error, so the library's own lines must be short.
      const entry = join(dir, 'index.cjs');
      const keepLines = { compress: false, mangle: false, codegen: { removeWhitespace: false } };
      writeFileSync(entry, minifySync(entry, readFileSync(entry, 'utf8'), keepLines).code);
      writeLibraryFiles(dir);
    },
  };
}

/** Writes the types, and an ES module that passes on the library, so that a process never loads two copies of it. */
export function writeLibraryFiles(folder: string): void {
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
