/**
 * A Vite plugin that adds the guide and the manual to the built page. Their script is a separate build,
 * so that it shares no chunk with the playground and cannot slow down its first load. The figures use
 * the playground's worker.
 */
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import react from '@vitejs/plugin-react';
import { build } from 'vite';
import { listLicenses } from './listLicenses.mjs';
import { shortClassNames } from './shortClassNames.mjs';
import { ROOT } from '../../bin/run.mjs';

/**
 * @param {import('./Renderer.mjs').Renderer} renderer
 * @returns {import('vite').Plugin}
 */
export function sitePages(renderer) {
  return {
    name: 'slotscope:site-pages',
    apply: 'build',
    buildStart: {
      order: 'pre',
      async handler() {
        await renderer.start();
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
          fonts: Object.keys(bundle).filter(isFont),
        };
        cpSync(join(ROOT, 'docs/pictures'), join(dir, 'manual/pictures'), { recursive: true });
        const site = await renderer.finishSite(assets);
        for (const [path, content] of site) {
          mkdirSync(dirname(join(dir, path)), { recursive: true });
          writeFileSync(join(dir, path), content);
        }
        const page = join(dir, 'index.html');
        const search = only([...site.keys()], /^assets\/search-/);
        writeFileSync(
          page,
          readFileSync(page, 'utf8').replace('<body', `$& data-search="${search}"`),
        );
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
    configFile: false,
    root: ROOT,
    base: './',
    logLevel: 'warn',
    publicDir: false,
    plugins: [react(), shortClassNames(), listLicenses('licenses.md')],
    // The style sheet uses the playground's fonts, so that a visitor downloads them once.
    experimental: {
      renderBuiltUrl: (file) => (isFont(file) ? `../../${file}` : { relative: true }),
    },
    build: {
      outDir: join(dist, 'guide'),
      emptyOutDir: false,
      target: 'es2023',
      // The still pictures need the styles of the cards before their script has loaded.
      cssCodeSplit: false,
      modulePreload: { polyfill: false },
      chunkSizeWarningLimit: 1_000,
      rolldownOptions: {
        input: 'src/page/site/main.ts',
        experimental: { lazyBarrel: true },
        checks: { pluginTimings: false },
      },
    },
  });
  const { output } = /** @type {import('vite').Rolldown.RolldownOutput} */ (result);
  const files = output.map(({ fileName }) => `guide/${fileName}`);
  for (const font of files.filter(isFont)) rmSync(join(dist, font));
  return files;
}

/** @param {string} file */
function isFont(file) {
  return file.endsWith('.woff2');
}

/** @param {readonly string[]} files @param {RegExp} pattern */
function only(files, pattern) {
  const [file, ...others] = files.filter((one) => pattern.test(one));
  if (file === undefined || others.length > 0)
    throw new Error(`the build must have one file like ${pattern}`);
  return file;
}
