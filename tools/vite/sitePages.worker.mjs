/**
 * The thread that renders the guide and the manual. Simulating their figures takes as long as bundling
 * the playground, so the two run at the same time. The thread receives the names of the built assets,
 * and answers with the files of the site.
 */
import { parentPort, workerData } from 'node:worker_threads';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
// Vite does not bundle this thread, and the previews import TypeScript, which Node 20 cannot load.
import '../../scripts/typescript/registerStripTypes.mjs';
import { readDocuments, siteUrl } from './siteDocuments.mjs';

/** @type {string} */
const rendererFolder = workerData;
/** @type {typeof import('../build/site/renderSite.ts')} */
const { renderSite } = await import(
  pathToFileURL(join(rendererFolder, 'renderSite.js')).href
).finally(() => rmSync(rendererFolder, { recursive: true }));

const assets = new Promise((resolve) => parentPort?.once('message', resolve));
const url = siteUrl();
const drawPreview = url === null ? null : (await import('./drawPreview.mjs')).drawPreview;
parentPort?.postMessage(await renderSite(readDocuments(), { assets, url, drawPreview }));
