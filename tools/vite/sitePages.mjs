/**
 * A Vite plugin that adds the guide and the manual to the built page. Their script is a separate build,
 * so that it shares no chunk with the playground and cannot slow down its first load. The figures use
 * the playground's worker.
 */
import { once } from 'node:events';
import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Worker } from 'node:worker_threads';
import react from '@vitejs/plugin-react';
import { build } from 'vite';
import { mergeLicenses } from './mergeLicenses.mjs';
import { ROOT } from '../../bin/run.mjs';

const COMMON = /** @type {const} */ ({
  configFile: false,
  root: ROOT,
  base: './',
  logLevel: 'warn',
  publicDir: false,
});

/**
 * @typedef {import('../build/site/Page.tsx').PageProps['assets']} Assets
 * @typedef {(assets: Assets) => Promise<ReadonlyMap<string, string | Uint8Array>>} FinishSite
 */

/** @returns {import('vite').Plugin} */
export function sitePages() {
  /** @type {FinishSite} */
  let finishSite;
  return {
    name: 'slotscope:site-pages',
    apply: 'build',
    buildStart: {
      order: 'pre',
      async handler() {
        finishSite = await startRenderer();
      },
    },
    writeBundle: {
      sequential: true,
      async handler({ dir = 'dist' }, bundle) {
        const files = await buildScript(dir);
        const assets = {
          worker: only(Object.keys(bundle), /\/engine\.worker-.*\.js$/),
          script: only(files, /\/main-.*\.js$/),
          styles: only(files, /\.css$/),
          fonts: files.filter((file) => file.endsWith('.woff2')),
        };
        cpSync(join(ROOT, 'docs/pictures'), join(dir, 'manual/pictures'), { recursive: true });
        for (const [path, content] of await finishSite(assets)) {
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
 * Starts the renderer's thread. The renderer is bundled, because it imports the cards with their CSS modules.
 *
 * @returns {Promise<FinishSite>}
 */
async function startRenderer() {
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
  const worker = new Worker(join(ROOT, 'tools/vite/sitePages.worker.mjs'), { workerData: outDir });
  const rendered = once(worker, 'message');
  // The build reports a failure of the thread when it asks for the files.
  rendered.catch(() => {});
  return async (assets) => {
    worker.postMessage(assets);
    const [files] = await rendered;
    await worker.terminate();
    return files;
  };
}

/** @param {readonly string[]} files @param {RegExp} pattern */
function only(files, pattern) {
  const [file, ...others] = files.filter((one) => pattern.test(one));
  if (file === undefined || others.length > 0)
    throw new Error(`the build must have one file like ${pattern}`);
  return file;
}
