import react from '@vitejs/plugin-react';
import { defineConfig } from 'vite';
import { contentSecurityPolicy } from './scripts/contentSecurityPolicy.mjs';
import { CONSTANTS, constantFunctions } from './scripts/constantFunctions.mjs';
import { mergeLicenses } from './scripts/mergeLicenses.mjs';
import { foldConstants } from './scripts/foldConstants.mjs';
import { lessonPages } from './scripts/lessonPages.mjs';
import { offlineFiles, SERVICE_WORKER } from './scripts/offlineFiles.mjs';
import { openingFile } from './scripts/openingFile.mjs';
import { loadCourse } from './scripts/ownCourse.mjs';
import { packedComparison } from './scripts/packedComparison.mjs';
import { runPictures } from './scripts/runPictures.mjs';
import { teachingPage } from './scripts/teachingPage.mjs';
import { LESSONS } from './src/lessons/courses.ts';
import { picturedRuns } from './src/scenarios/picturedRuns.ts';

const course = await loadCourse();

/** `base: './'` lets one build be served under any path; the worker is an ES module like the page. */
export default defineConfig({
  base: './',
  plugins: [
    mergeLicenses('licenses.md'),
    packedComparison(),
    react(),
    contentSecurityPolicy(),
    openingFile(),
    runPictures(picturedRuns()),
    course.plugin,
    lessonPages([...course.lessons, ...LESSONS]),
    teachingPage(),
    offlineFiles(),
  ],
  worker: {
    format: 'es',
    plugins: () => [foldConstants(), constantFunctions()],
    rolldownOptions: {
      ...CONSTANTS,
      checks: { pluginTimings: false },
      output: {
        ...CONSTANTS.output,
        // Lua must not import the worker's own file: WebKit would run that a second time, with a second engine.
        codeSplitting: {
          groups: [
            { name: 'engine', tags: ['$initial'], test: (id) => !id.endsWith('.worker.ts') },
          ],
        },
      },
    },
  },
  build: {
    target: 'es2023',
    sourcemap: true,
    license: { fileName: 'licenses.md' },
    // No advice to who only wants to start it; test/e2e/firstLoad.test.ts holds the sizes.
    chunkSizeWarningLimit: 1_000,
    rolldownOptions: {
      checks: { pluginTimings: false },
      input: { index: 'index.html', serviceWorker: 'src/worker/serviceWorker.ts' },
      output: {
        // Browsers look for a newer service worker at the same address.
        entryFileNames: ({ name }) =>
          name === 'serviceWorker' ? SERVICE_WORKER : 'assets/[name]-[hash].js',
        codeSplitting: {
          groups: [
            // Each panel has its strings beside it; a browser that asks for Chinese gets them in one piece.
            { name: 'chinese', test: /[\\/]chinese(\.table)?\.ts$/ },
            // What the first picture needs, in one piece too, also where later parts need it as well.
            { name: 'page', tags: ['$initial'], test: (id) => !id.endsWith('/serviceWorker.ts') },
          ],
        },
      },
    },
  },
});
