import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Plugin } from 'vite';
import { ROOT } from '../../bin/run.mjs';
import { must } from '../../src/model/base/assert.ts';
import type * as RenderFiles from '../build/renderFiles.ts';
import { createFileKit } from './createFileKit.ts';
import { readDocuments, siteUrl } from './siteDocuments.mjs';

/** The folder of the bundled `tools/build/renderFiles.ts`. */
export const RENDERER_FOLDER = join(ROOT, '.build/renderer');
const PICTURES = join(ROOT, 'docs/pictures');

type Files = Map<string, string | Uint8Array>;

/**
 * A Vite plugin that emits the pages of the guide and the manual. It also emits the files that the
 * playground can start without, and adds their names to its page: the recorded opening of the default
 * run, the search's index, and the kit of the HTML export.
 */
export function sitePages(): Plugin {
  return {
    name: 'slotscope:site-pages',
    generateBundle: {
      order: 'post',
      async handler({ dir = 'dist' }, bundle) {
        const files = await renderFiles(resolve(dir), Object.keys(bundle));
        for (const [fileName, source] of files) this.emitFile({ type: 'asset', fileName, source });
      },
    },
  };
}

/** @param bundled the paths of the site's scripts and styles */
async function renderFiles(dist: string, bundled: readonly string[]): Promise<Files> {
  const page = readFileSync(join(dist, 'index.html'), 'utf8');
  if (page.includes('data-search')) throw new Error('the site needs a new build of the playground');
  const playground = readdirSync(join(dist, 'assets')).map((name) => `assets/${name}`);
  const assets = {
    worker: findFile(playground, /\/engine\.worker-.*\.js$/),
    script: findFile(bundled, /\/main-.*\.js$/),
    styles: findFile(bundled, /\.css$/),
    fonts: playground.filter((path) => path.endsWith('.woff2')),
  };
  const { renderer }: typeof RenderFiles = await import(
    pathToFileURL(join(RENDERER_FOLDER, 'renderFiles.js')).href
  );
  const url = siteUrl();
  const drawPreview = url === null ? null : (await import('./drawPreview.mjs')).drawPreview;
  const files: Files = new Map(
    await renderer.renderSite(readDocuments(), { assets, url, drawPreview }),
  );
  for (const name of readdirSync(PICTURES))
    files.set(`manual/pictures/${name}`, readFileSync(join(PICTURES, name)));

  const search = findFile([...files.keys()], /^assets\/search-/);
  const opening = addAsset(files, 'opening.bin', renderer.recordOpeningFile());
  const kit = addAsset(files, 'fileKit.json', JSON.stringify(await createFileKit(dist)));
  // The link precedes the scripts, because the first script reads it as soon as it has loaded.
  const preload = `<link rel="preload" id="opening" as="fetch" href="./${opening}" crossorigin>`;
  return files.set(
    'index.html',
    page
      .replace('<script', `${preload}\n    $&`)
      .replace('<body', `$& data-file-kit="${kit}" data-search="${search}"`),
  );
}

/** @returns the file's path, which contains the hash of its content */
function addAsset(files: Files, name: string, content: string | Uint8Array): string {
  const hash = createHash('sha256').update(content).digest('hex').slice(0, 8);
  const path = `assets/${name.replace('.', `-${hash}.`)}`;
  files.set(path, content);
  return path;
}

function findFile(paths: readonly string[], pattern: RegExp): string {
  return must(
    paths.find((path) => pattern.test(path)),
    `the build has a file like ${pattern}`,
  );
}
