/** The entry point of the bundle that `tools/vite/Renderer.worker.mjs` loads. */
import { recordOpeningFile } from './recordOpeningFile.ts';
import { renderSite, type SiteOptions } from './site/renderSite.ts';

/** Sends the opening's file first, because the page's bundle waits for it, and then the site's files. */
export async function renderFiles(
  documents: ReadonlyMap<string, string>,
  options: SiteOptions,
  send: (result: unknown) => void,
): Promise<void> {
  send(recordOpeningFile());
  send(await renderSite(documents, options));
}
