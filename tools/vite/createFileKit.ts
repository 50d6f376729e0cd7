import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { minifySync, transformWithOxc } from 'vite';
import { ROOT } from '../../bin/run.mjs';
import { must } from '../../src/model/base/assert.ts';
import type { FileKit } from '../../src/page/views/dialogs/share/htmlFile/FileKit.ts';
import { describeChunks } from './describeChunks.ts';

const LOADER = join(ROOT, 'src/page/app/htmlFile/loader.ts');

/**
 * Collects what *Share* needs, besides the playground's own files, to assemble an HTML file in the browser.
 *
 * @param dist the folder of the built playground
 */
export async function createFileKit(dist: string): Promise<FileKit> {
  const read = (...path: string[]): string => readFileSync(join(...path), 'utf8');
  const files = readdirSync(join(dist, 'assets')).toSorted();
  const html = read(dist, 'index.html');
  const findScript = (isWanted: (name: string) => boolean): string =>
    must(
      files.find((name) => name.endsWith('.js') && isWanted(name)),
      'the playground has its scripts',
    );
  const entry = findScript((name) => name.startsWith('index-') && html.includes(name));
  const worker = findScript((name) => name.startsWith('engine.worker-'));
  const assets = {
    read: (name: string) => read(dist, 'assets', name),
    binaries: files.filter((name) => /\.(?:woff2|wasm)$/.test(name)),
  };
  const { code } = await transformWithOxc(read(LOADER), LOADER);
  const loader = minifySync('loader.js', code, { module: true }).code.trim();
  return {
    page: describeChunks(entry, 'module', assets),
    worker: describeChunks(worker, 'function', assets),
    // The page's own style sheet declares the order of the cascade layers, so it comes first.
    styles: files
      .filter((name) => name.endsWith('.css'))
      .toSorted((one, other) => Number(html.includes(other)) - Number(html.includes(one))),
    loader,
    loaderHash: createHash('sha256').update(loader).digest('base64'),
    licenses: `${read(ROOT, 'LICENSE')}\n${read(dist, 'licenses.md')}`,
  };
}
