/**
 * A Vite plugin that records the first seconds of the run that opens by itself, so that the page can show them while the
 * engine, ten times as large, is still on its way (`src/store/link/opening`).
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
    // Without its name the page would wait for the engine, and nobody would notice.
    buildEnd(error) {
      if (!error && !isNamed) this.error(`nothing in the page says ${MARK}`);
    },
    // Asked for with the first script, not by it.
    transformIndexHtml: () => [
      {
        tag: 'link',
        attrs: { rel: 'preload', as: 'fetch', href: `./${fileName}`, crossorigin: true },
        injectTo: 'head',
      },
    ],
  };
}

/** In a process of its own: the program that records is built, too. */
async function record() {
  const file = join(ROOT, `.build/opening.${process.pid}.bin`);
  mkdirSync(dirname(file), { recursive: true });
  const code = await run(process.execPath, ['scripts/runNode.mjs', 'tools/build/opening.ts', file]);
  if (code !== 0) throw new Error('the first run could not be recorded');
  const source = readFileSync(file);
  rmSync(file);
  return source;
}
