/**
 * A Vite plugin that records the first seconds of the default run. The page plays the recording
 * while the engine, which is ten times as large, is still downloading (`src/store/link/opening`).
 */
import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { ROOT, run } from '../../bin/run.mjs';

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
    // Fail the build if the recording's file name was not inserted into the page's code. Without
    // it, the page would silently skip the prerecorded first seconds and wait for the engine to
    // load.
    buildEnd(error) {
      if (!error && !isNamed) this.error(`the placeholder ${MARK} was not found in the page`);
    },
    // Preload the prerecorded first seconds of the default run, so that they download in parallel
    // with the first script.
    transformIndexHtml: () => [
      {
        tag: 'link',
        attrs: { rel: 'preload', as: 'fetch', href: `./${fileName}`, crossorigin: true },
        injectTo: 'head',
      },
    ],
  };
}

/**
 * Records the first seconds of the default run. The recorder is a TypeScript program that must be
 * bundled first, so it runs in a child process.
 */
async function record() {
  const file = join(ROOT, `.build/opening.${process.pid}.bin`);
  mkdirSync(dirname(file), { recursive: true });
  const code = await run(process.execPath, ['scripts/runNode.mjs', 'tools/build/opening.ts', file]);
  if (code !== 0) throw new Error('the first run could not be recorded');
  const source = readFileSync(file);
  rmSync(file);
  return source;
}
