/**
 * A Vite plugin that adds the guide and the manual to the built page. Their script is a separate build,
 * so that it shares no chunk with the playground and cannot slow down its first load. The figures use
 * the playground's worker.
 */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import react from '@vitejs/plugin-react';
import { build } from 'vite';
import { mergeLicenses } from './mergeLicenses.mjs';
import { ROOT } from '../../bin/run.mjs';
import { readDocuments, siteUrl } from './siteDocuments.mjs';

const COMMON = /** @type {const} */ ({
  configFile: false,
  root: ROOT,
  base: './',
  logLevel: 'warn',
  publicDir: false,
});

/** @returns {import('vite').Plugin} */
export function sitePages() {
  return {
    name: 'slotscope:site-pages',
    apply: 'build',
    writeBundle: {
      sequential: true,
      async handler({ dir = 'dist' }, bundle) {
        const [files, { renderSite }] = await Promise.all([buildScript(dir), loadRenderer()]);
        const assets = {
          worker: only(Object.keys(bundle), /\/engine\.worker-.*\.js$/),
          script: only(files, /\/main-.*\.js$/),
          styles: only(files, /\.css$/),
          fonts: files.filter((file) => file.endsWith('.woff2')),
        };
        const url = siteUrl();
        const drawPreview = url === null ? null : (await import('./drawPreview.mjs')).drawPreview;
        for (const [path, content] of await renderSite(readDocuments(), {
          assets,
          url,
          drawPreview,
        })) {
          mkdirSync(dirname(join(dir, path)), { recursive: true });
          writeFileSync(join(dir, path), content);
        }
      },
    },
  };
}

/**
 * @param {string} dist
 * @returns {Promise<string[]>} the files of the pages' script, relative to `dist`
 */
async function buildScript(dist) {
  const result = await build({
    ...COMMON,
    plugins: [react(), mergeLicenses('licenses.md')],
    build: {
      outDir: join(dist, 'guide'),
      emptyOutDir: false,
      target: 'es2023',
      // The still pictures need the styles of the cards before their script has loaded.
      cssCodeSplit: false,
      modulePreload: { polyfill: false },
      license: { fileName: 'licenses.md' },
      chunkSizeWarningLimit: 1_000,
      rolldownOptions: { input: 'src/site/main.ts', checks: { pluginTimings: false } },
    },
  });
  const { output } = /** @type {import('vite').Rolldown.RolldownOutput} */ (result);
  return output.map(({ fileName }) => `guide/${fileName}`);
}

/**
 * The renderer is bundled, because it imports the cards with their CSS modules.
 *
 * @returns {Promise<typeof import('../build/site/renderSite.ts')>}
 */
async function loadRenderer() {
  const outDir = join(ROOT, `.build/site.${process.pid}`);
  await build({
    ...COMMON,
    build: {
      ssr: 'tools/build/site/renderSite.ts',
      outDir,
      target: 'node20',
      rolldownOptions: { output: { codeSplitting: false }, checks: { pluginTimings: false } },
    },
  });
  try {
    return await import(pathToFileURL(join(outDir, 'renderSite.js')).href);
  } finally {
    rmSync(outDir, { recursive: true });
  }
}

/** @param {readonly string[]} files @param {RegExp} pattern */
function only(files, pattern) {
  const [file, ...others] = files.filter((one) => pattern.test(one));
  if (file === undefined || others.length > 0)
    throw new Error(`the build must have one file like ${pattern}`);
  return file;
}
