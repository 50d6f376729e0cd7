/**
 * Builds the page into dist. `--url https://host/path/` sets the URL where it will be hosted, which
 * enables images in link previews. `--course FOLDER` reads lessons and saved runs from that folder
 * instead of course/.
 */
import { statSync } from 'node:fs';
import { resolve } from 'node:path';
import { readCommandLine } from '../src/cli/arguments.mjs';
import { runTool } from '../bin/run.mjs';

const SPECS = /** @type {const} */ ({ url: { kind: 'text' }, course: { kind: 'text' } });

const { options } = readCommandLine(process.argv.slice(2), SPECS, 0, 1);
const url = String(options['url'] ?? '');
if (url !== '' && !/^https?:\/\/[^\s"<>]+$/.test(url)) {
  console.error(`--url must be a URL that begins with https://, not "${url}"`);
  process.exit(1);
}
const course =
  'course' in options ? resolve(process.env['INIT_CWD'] ?? '.', String(options['course'])) : '';
if (course !== '' && statSync(course, { throwIfNoEntry: false })?.isDirectory() !== true) {
  console.error(`--course must be a folder, but there is no folder at ${course}`);
  process.exit(1);
}
const env = { SLOTSCOPE_URL_OF: url, SLOTSCOPE_COURSE: course };
process.exitCode = await runTool('vite/bin/vite.js', ['build'], { env });
