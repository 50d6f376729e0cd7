/**
 * Builds the commands and the test library, with their dependencies and one copy of the engine. They are
 * CommonJS, which Jest needs.
 */
import { mergeConfig, type UserConfig } from 'vite';
import { constantImports } from './tools/vite/constantImports.mjs';
import { NODE_BUILD } from './tools/vite/nodeBuild.ts';
import { PACKAGE_ENTRIES, PACKAGE_FOLDER, packageFiles } from './tools/vite/packageFiles.ts';

export default mergeConfig(NODE_BUILD, {
  plugins: [constantImports(), packageFiles()],
  ssr: { noExternal: true },
  build: {
    outDir: PACKAGE_FOLDER,
    license: { fileName: 'licenses.md' },
    rolldownOptions: {
      input: PACKAGE_ENTRIES,
      output: {
        minify: true,
        comments: false,
        format: 'cjs',
        strict: true,
        dynamicImportInCjs: false,
        entryFileNames: '[name].cjs',
        chunkFileNames: 'shared-[hash].cjs',
      },
    },
  },
} satisfies UserConfig);
