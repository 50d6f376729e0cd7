import react from '@vitejs/plugin-react';
import { defineConfig } from 'vite';
import { composedSources } from './tools/vite/composedSources.mjs';
import { contentSecurityPolicy } from './tools/vite/contentSecurityPolicy.mjs';
import { CONSTANTS, constantFunctions } from './tools/vite/constantFunctions.mjs';
import { EARLY_CHUNK, earlyScript } from './tools/vite/earlyScript.mjs';
import { errorPages } from './tools/vite/errorPages.mjs';
import { listLicenses } from './tools/vite/listLicenses.mjs';
import { foldConstants } from './tools/vite/foldConstants.mjs';
import { frontPagePreview } from './tools/vite/frontPagePreview.mjs';
import { guideLinks } from './tools/vite/guideLinks.mjs';
import { htmlFileKit } from './tools/vite/htmlFileKit.mjs';
import { lessonPages } from './tools/vite/lessonPages.mjs';
import { offlineFiles, SERVICE_WORKER } from './tools/vite/offlineFiles.mjs';
import { openingFile } from './tools/vite/openingFile.mjs';
import { loadCourse } from './tools/vite/ownCourse.mjs';
import { packJson } from './tools/vite/packJson.mjs';
import { Renderer } from './tools/vite/Renderer.mjs';
import { runPreviews } from './tools/vite/runPreviews.mjs';
import { sharedLibraries } from './tools/vite/sharedLibraries.mjs';
import { shortClassNames } from './tools/vite/shortClassNames.mjs';
import { sitePages } from './tools/vite/sitePages.mjs';
import { withOwnCourses } from './src/content/lessons/courses.ts';
import { previewedRuns } from './src/content/scenarios/previewedRuns.ts';

/** The lazy parts that every first visit shows. They and their imports arrive in one request. */
const REST_OF_FIRST_SCREEN = new RegExp(
  String.raw`[\\/]src[\\/]page[\\/](app|views)[\\/](.*[\\/])?(${[
    'words ScenarioLine LinkNotice CrashNotice Notices SeekProgress ImpactMonitor UndoControls',
    'LearnOffer SlowMotion DelaySlider Timeline Links SlotDrag LagPlot AddButtons',
  ]
    .join(' ')
    .replaceAll(' ', '|')})\.tsx?$`,
);

const course = await loadCourse();
const renderer = new Renderer();

/** `base: './'` lets one build be served under any path; the worker is an ES module like the page. */
export default defineConfig({
  base: './',
  plugins: [
    listLicenses('licenses.md'),
    react(),
    shortClassNames(),
    composedSources(),
    sharedLibraries(),
    contentSecurityPolicy(),
    openingFile(renderer),
    packJson(),
    earlyScript(),
    runPreviews(previewedRuns()),
    course.plugin,
    guideLinks(),
    frontPagePreview(),
    lessonPages(withOwnCourses(course.courses).exercises),
    sitePages(renderer),
    errorPages(),
    htmlFileKit('licenses.md'),
    offlineFiles(),
  ],
  worker: {
    format: 'es',
    plugins: () => [foldConstants(), constantFunctions(), sharedLibraries()],
    rolldownOptions: {
      ...CONSTANTS,
      makeAbsoluteExternalsRelative: false,
      checks: { pluginTimings: false },
      output: {
        ...CONSTANTS.output,
        comments: false,
        // The engine is one chunk, including the code that the Lua and diagnosis chunks import.
        // Those chunks must not import the worker's entry file, which WebKit would run again.
        codeSplitting: { groups: [{ name: 'engine', test: /[\\/]startHost\.ts$/ }] },
      },
    },
  },
  build: {
    target: 'es2025',
    reportCompressedSize: false,
    // Suppresses the size warning for users who only want to start the app.
    // test/e2e/firstLoad.test.ts enforces the sizes.
    chunkSizeWarningLimit: 1_200,
    rolldownOptions: {
      checks: { pluginTimings: false },
      makeAbsoluteExternalsRelative: false,
      experimental: { lazyBarrel: true },
      input: { index: 'index.html', serviceWorker: 'src/playback/worker/serviceWorker.ts' },
      output: {
        // Browsers look for a newer service worker at the same address.
        entryFileNames: ({ name }) =>
          name === 'serviceWorker' ? SERVICE_WORKER : 'assets/[name]-[hash].js',
        codeSplitting: {
          groups: [
            { name: EARLY_CHUNK, test: /[\\/]firstWorker\.ts$/ },
            // Each panel keeps its own strings. The Chinese ones are bundled into a single chunk.
            // It must not hold their helper modules, or the English page would load it for those.
            {
              name: 'chinese',
              test: /(?:[\\/]c|[a-z]C)hinese(\.table)?\.ts$/,
              includeDependenciesRecursively: false,
            },
            // Everything needed for first paint is also a single chunk, including code shared with
            // later chunks.
            {
              name: 'page',
              tags: ['$initial'],
              test: (id) => !id.includes('worker/serviceWorker'),
            },
            // The later chunks' styles, icons and small shared modules would otherwise take over a
            // hundred requests of about a kilobyte each.
            { name: 'styles', test: /\.module\.css$|[\\/]lucide-react[\\/]/ },
            { name: 'firstScreen', test: REST_OF_FIRST_SCREEN },
            {
              name: 'shared',
              // The workbench's modules would bring CodeMirror into this chunk, and the exports their encoders.
              // In a chunk of its own, Vite's stub of Node's modules would add a request to the first load.
              test: /[\\/]src[\\/]\w+[\\/](base|charts|protocol|sentences|ui|views)[\\/](?!workbench|dialogs[\\/]export)|__vite-browser-external/,
              minShareCount: 2,
              maxModuleSize: 3_000,
            },
          ],
        },
      },
    },
  },
});
