/**
 * Adds the guide, the manual and the offline copy to the playground in dist. The script of their pages
 * shares no chunk with the playground, so it cannot slow down the playground's first load.
 */
import react from '@vitejs/plugin-react';
import { defineConfig, type Plugin } from 'vite';
import { must } from './src/model/base/assert.ts';
import { BROWSER_BUILD } from './tools/vite/browserBuild.ts';
import { composedSources } from './tools/vite/composedSources.mjs';
import { CONSTANTS } from './tools/vite/constantFunctions.mjs';
import { lessonPages } from './tools/vite/lessonPages.mjs';
import { listLicenses } from './tools/vite/listLicenses.mjs';
import { offlineFiles, SERVICE_WORKER } from './tools/vite/offlineFiles.mjs';
import { readExercises } from './tools/vite/ownCourse.mjs';
import { RENDERER_FOLDER, sitePages } from './tools/vite/sitePages.ts';

const emitters = [
  listLicenses('guide/licenses.md'),
  lessonPages(await readExercises()),
  sitePages(),
  offlineFiles(),
].map((plugin): Plugin => ({ ...plugin, applyToEnvironment: ({ name }) => name === 'client' }));

export default defineConfig({
  base: './',
  publicDir: false,
  plugins: [react(), composedSources(), emitters],
  build: BROWSER_BUILD,
  builder: {
    async buildApp(builder) {
      for (const name of ['ssr', 'client'])
        await builder.build(must(builder.environments[name], 'the environment is configured'));
    },
  },
  environments: {
    // The program that renders the pages is bundled, because it imports the cards with their CSS modules.
    ssr: {
      // Node would load all of these libraries, of which the program uses very little.
      resolve: { noExternal: ['lucide-react', 'radix-ui'] },
      build: {
        outDir: RENDERER_FOLDER,
        rolldownOptions: {
          ...CONSTANTS,
          input: 'tools/build/renderFiles.ts',
          output: { ...CONSTANTS.output, codeSplitting: false },
        },
      },
    },
    client: {
      build: {
        emptyOutDir: false,
        assetsDir: 'guide/assets',
        // The still pictures need the styles of the cards before their script has loaded.
        cssCodeSplit: false,
        modulePreload: { polyfill: false },
        rolldownOptions: {
          input: ['src/page/site/main.ts', 'src/playback/worker/serviceWorker.ts'],
          output: {
            // Browsers look for a newer service worker at the same address.
            entryFileNames: ({ name }) =>
              name === 'main' ? 'guide/assets/[name]-[hash].js' : SERVICE_WORKER,
            // The fonts get the playground's addresses, so that a visitor downloads them once.
            assetFileNames: ({ names: [name] }) =>
              `${name?.endsWith('.woff2') ? '' : 'guide/'}assets/[name]-[hash][extname]`,
          },
        },
      },
    },
  },
});
