/** The entry point of the bundle that `tools/vite/Renderer.worker.mjs` loads. */
export { recordOpeningFile } from './recordOpeningFile.ts';
export { renderSite } from './site/renderSite.ts';
export { renderFigureTexts } from './site/renderTexts.ts';
