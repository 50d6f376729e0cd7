/**
 * `npm start`: builds the playground if it is missing or stale, serves it and prints its URL. The guide and
 * the manual are built meanwhile. `-- --host` also serves other devices.
 */
import { readdirSync } from 'node:fs';
import { DIST, ensurePageIsBuilt } from './build/buildPage.mjs';
import { endWithNpm } from '../bin/endWithNpm.mjs';
import { readServeOptions, servePage } from '../bin/servePage.mjs';

endWithNpm();
const options = readServeOptions(process.argv.slice(2));
if (typeof options === 'string') {
  console.error(options);
  process.exit(2);
}
if (!(await ensurePageIsBuilt('playground'))) process.exit(1);
const files = readdirSync(DIST, { recursive: true, encoding: 'utf8' });
const ready = new Set(['', ...files].map((file) => `/${file.replaceAll('\\', '/')}`));
const site = Promise.withResolvers();
await servePage(DIST, options, (path) => (ready.has(path) ? undefined : site.promise));
// The low priority leaves the CPU to the browser that is opening the playground.
if (!(await ensurePageIsBuilt('site', true)))
  console.error('The guide and the manual could not be built.');
site.resolve(undefined);
