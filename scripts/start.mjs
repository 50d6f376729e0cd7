/**
 * `npm start`: builds the page if it is missing or stale, serves it and prints its URL. `-- --host`
 * also serves other devices.
 */
import { DIST, ensurePageIsBuilt } from './build/buildPage.mjs';
import { endWithNpm } from '../bin/endWithNpm.mjs';
import { readServeOptions, servePage } from '../bin/servePage.mjs';

endWithNpm();
const options = readServeOptions(process.argv.slice(2));
if (typeof options === 'string') {
  console.error(options);
  process.exit(2);
}
if (!(await ensurePageIsBuilt())) process.exit(1);
await servePage(DIST, options);
