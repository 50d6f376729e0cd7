/**
 * The thread of `Renderer`. Simulating the guide's figures takes as long as bundling the playground, so
 * the two run at the same time. The thread sends the opening's file, receives the names of the built
 * assets, and answers with the files of the site.
 */
import { parentPort, workerData } from 'node:worker_threads';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { readDocuments, siteUrl } from './siteDocuments.mjs';

/** @type {string} */
const rendererFolder = workerData;
/** @type {typeof import('../build/renderFiles.ts')} */
const { renderFiles } = await import(
  pathToFileURL(join(rendererFolder, 'renderFiles.js')).href
).finally(() => rmSync(rendererFolder, { recursive: true }));

const assets = new Promise((resolve) => parentPort?.once('message', resolve));
const url = siteUrl();
const drawPreview = url === null ? null : await loadDrawPreview();
await renderFiles(readDocuments(), { assets, url, drawPreview }, (result) =>
  parentPort?.postMessage(result),
);

/** Vite does not bundle this thread, and the previews import TypeScript, which Node 20 cannot load. */
async function loadDrawPreview() {
  await import('../../scripts/typescript/registerStripTypes.mjs');
  return (await import('./drawPreview.mjs')).drawPreview;
}
