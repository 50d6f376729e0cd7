/** Builds the playground into dist. `vite.site.config.ts` then completes that folder. */
import react from '@vitejs/plugin-react';
import { defineConfig } from 'vite';
import { previewedRuns } from './src/content/scenarios/previewedRuns.ts';
import { BROWSER_BUILD } from './tools/vite/browserBuild.ts';
import { PAGE_GROUPS, WORKER_GROUPS } from './tools/vite/chunkGroups.ts';
import { composedSources } from './tools/vite/composedSources.mjs';
import { CONSTANTS, constantFunctions } from './tools/vite/constantFunctions.mjs';
import { contentSecurityPolicy } from './tools/vite/contentSecurityPolicy.mjs';
import { earlyScript } from './tools/vite/earlyScript.mjs';
import { errorPages } from './tools/vite/errorPages.mjs';
import { frontPagePreview } from './tools/vite/frontPagePreview.mjs';
import { guideLinks } from './tools/vite/guideLinks.mjs';
import { listLicenses } from './tools/vite/listLicenses.mjs';
import { ownCourse } from './tools/vite/ownCourse.mjs';
import { runPreviews } from './tools/vite/runPreviews.mjs';

export default defineConfig({
  // Relative addresses let one build be served under any path.
  base: './',
  plugins: [
    react(),
    composedSources(),
    ownCourse(),
    runPreviews(previewedRuns()),
    guideLinks(),
    contentSecurityPolicy(),
    earlyScript(),
    frontPagePreview(),
    errorPages(),
    listLicenses('licenses.md'),
  ],
  worker: {
    format: 'es',
    plugins: () => [constantFunctions()],
    rolldownOptions: {
      ...CONSTANTS,
      checks: { pluginTimings: false },
      output: { ...CONSTANTS.output, comments: false, codeSplitting: { groups: WORKER_GROUPS } },
    },
  },
  build: {
    ...BROWSER_BUILD,
    rolldownOptions: {
      ...BROWSER_BUILD.rolldownOptions,
      output: { codeSplitting: { groups: PAGE_GROUPS } },
    },
  },
});
