/** The entry point of the bundle that `tools/vite/sitePages.ts` loads. */
import { recordOpeningFile } from './recordOpeningFile.ts';
import { renderSite } from './site/renderSite.ts';

export const renderer = { recordOpeningFile, renderSite };
