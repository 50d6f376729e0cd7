/** Adds what the edited chunks need in order to find each other inside an HTML file. */
import type { FileArchive } from '../../../../store/htmlFile.ts';
import type { EditedChunk } from './collectChunks.ts';

/** A call of this function lists the files that Vite downloads ahead of a dynamic import. */
const PRELOAD_CALL = '__vite__mapDeps(';

/** The page's chunks remain ES modules. The file's loader gives each of them a `blob:` URL. */
export function toPageModules(chunks: readonly EditedChunk[]): FileArchive['modules'] {
  return Object.fromEntries(
    chunks.map(({ name, pieces: [first, ...rest], binaries }) => [
      name,
      [`const $binaries = ${JSON.stringify(binaries)};${first}`, ...rest].map((piece) =>
        piece.replaceAll(PRELOAD_CALL, '(() => [])('),
      ),
    ]),
  );
}

/** It runs a chunk when the chunk is first imported. An unknown name throws an error. */
const WORKER_RUNTIME = `const $exports = {};
const $require = (name) => ($exports[name] ??= $chunks[name]());
const $import = async (name) => $require(name);`;

/**
 * Joins the worker's chunks into one classic script. Under `file://`, Chromium starts no module worker
 * from a `blob:` URL, and a worker in WebKit imports no module from one.
 */
export function toWorkerScript(chunks: readonly EditedChunk[], entry: string): string {
  const functions = chunks.map(({ name, pieces }) => `"${name}"() {${pieces.join('')}\n}`);
  const binaries = Object.fromEntries(chunks.flatMap((chunk) => Object.entries(chunk.binaries)));
  return [
    '"use strict";',
    `const $binaries = ${JSON.stringify(binaries)};`,
    `const $chunks = {${functions.join(',\n')}};`,
    WORKER_RUNTIME,
    `$require("${entry}");`,
  ].join('\n');
}
