/**
 * Builds the page into dist. `--url https://host/path/` names where it will be: previews of links then have a picture.
 * `--course FOLDER` takes lessons and saved runs from there, and not from course/.
 */
import { statSync } from 'node:fs';
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { runTool } from './run.mjs';

const { values } = parseArgs({ options: { url: { type: 'string' }, course: { type: 'string' } } });
const { url = '' } = values;
if (url !== '' && !/^https?:\/\/[^\s"<>]+$/.test(url)) {
  console.error(`--url must be an address that begins with https://, not "${url}"`);
  process.exit(1);
}
const course =
  values.course === undefined ? '' : resolve(process.env['INIT_CWD'] ?? '.', values.course);
if (course !== '' && statSync(course, { throwIfNoEntry: false })?.isDirectory() !== true) {
  console.error(`--course must name a folder; there is none at ${course}`);
  process.exit(1);
}
const env = { SLOTSCOPE_URL_OF: url, SLOTSCOPE_COURSE: course };
process.exitCode = await runTool('vite/bin/vite.js', ['build'], { env });
