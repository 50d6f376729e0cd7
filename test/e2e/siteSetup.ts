import { DIST, ensurePageIsBuilt } from '../../scripts/build/buildPage.mjs';
import { ensureChromium } from '../../scripts/test/chromium.mjs';
import { startStaticServer } from '../../bin/staticServer.mjs';

/**
 * Serves the built page under a sub-path and returns a function that stops the server. Tests get
 * the address as `baseURL`.
 */
export default async function setup(): Promise<() => Promise<void>> {
  // Each worker loads the configuration again, and so finds a browser that is installed here.
  if (!(await ensureChromium())) throw new Error('no Chromium was found');
  // The quick suite opens neither the guide nor the manual.
  const part = process.env['SLOTSCOPE_PLAYGROUND_ONLY'] ? 'playground' : 'site';
  if (!(await ensurePageIsBuilt(part))) throw new Error('the page does not build');
  // Compressing the page again for each test would take a tenth of the tests' CPU time.
  const server = await startStaticServer({
    folder: DIST,
    basePath: '/slotscope/',
    compresses: false,
  });
  process.env['SLOTSCOPE_URL'] = server.url;
  return server.close;
}
