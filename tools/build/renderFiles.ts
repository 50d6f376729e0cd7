/** The entry point of the bundle that `tools/vite/Renderer.worker.mjs` loads. */
import { recordOpeningFile } from './recordOpeningFile.ts';
import { renderFigureTexts, type Documents } from './site/renderTexts.ts';

export { renderSite } from './site/renderSite.ts';

/** Sends the opening's file first, because the page's bundle waits for it, and then this thread's share of the pages with figures. */
export async function renderDuringBundling(
  documents: Documents,
  taken: Int32Array,
  send: (result: unknown) => void,
): Promise<void> {
  send(recordOpeningFile());
  send(await renderFigureTexts(documents, taken));
}
