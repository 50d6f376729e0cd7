/**
 * A Vite plugin that records the first seconds of the default run. The page plays the recording
 * while the engine, which is ten times as large, is still downloading (`src/store/link/opening`).
 */
import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { ROOT, run } from './run.mjs';

const MARK = 'OPENING_FILE';

/** @returns {import('vite').Plugin} */
export function openingFile() {
  let fileName = '';
  let isNamed = false;
  return {
    name: 'slotscope:opening-file',
    apply: 'build',
    async buildStart() {
      const source = await record();
      const hash = createHash('sha256').update(source).digest('hex').slice(0, 8);
      fileName = `assets/opening-${hash}.bin`;
      this.emitFile({ type: 'asset', fileName, source });
    },
    transform: {
      filter: { id: /\/fetchOpening\.ts$/ },
      handler(code) {
        isNamed = code.includes(MARK);
        return { code: code.replace(MARK, `./${fileName}`), map: null };
      },
    },
    // Fail the build if the file name was not inserted, because the page would then silently wait
    // for the engine.
    buildEnd(error) {
      if (!error && !isNamed) this.error(`the placeholder ${MARK} was not found in the page`);
    },
    // Preload the recording, so that it downloads in parallel with the first script.
    transformIndexHtml: () => [
      {
        tag: 'link',
        attrs: { rel: 'preload', as: 'fetch', href: `./${fileName}`, crossorigin: true },
        injectTo: 'head',
      },
    ],
  };
}

/** Records the run in a child process, because the recorder itself must be bundled first. */
async function record() {
  const file = join(ROOT, `.build/opening.${process.pid}.bin`);
  mkdirSync(dirname(file), { recursive: true });
  const code = await run(process.execPath, ['scripts/runNode.mjs', 'tools/build/opening.ts', file]);
  if (code !== 0) throw new Error('the first run could not be recorded');
  const source = readFileSync(file);
  rmSync(file);
  return source;
}
