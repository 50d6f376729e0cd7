/**
 * Builds the page into dist. `--url https://host/path/` sets the URL where it will be hosted, which
 * enables images in link previews. `--course FOLDER` reads lessons and saved runs from that folder
 * instead of course/.
 */
import { statSync } from 'node:fs';
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { runTool } from './run.mjs';

const { values } = parseArgs({ options: { url: { type: 'string' }, course: { type: 'string' } } });
const { url = '' } = values;
if (url !== '' && !/^https?:\/\/[^\s"<>]+$/.test(url)) {
  console.error(`--url must be a URL that begins with https://, not "${url}"`);
  process.exit(1);
}
const course =
  values.course === undefined ? '' : resolve(process.env['INIT_CWD'] ?? '.', values.course);
if (course !== '' && statSync(course, { throwIfNoEntry: false })?.isDirectory() !== true) {
  console.error(`--course must be a folder, but there is no folder at ${course}`);
  process.exit(1);
}
const env = { SLOTSCOPE_URL_OF: url, SLOTSCOPE_COURSE: course };
process.exitCode = await runTool('vite/bin/vite.js', ['build'], { env });
