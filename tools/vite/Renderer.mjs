import { on } from 'node:events';
import { join } from 'node:path';
import { setFlagsFromString } from 'node:v8';
import { Worker } from 'node:worker_threads';
import { build } from 'vite';
import { CONSTANTS } from './constantFunctions.mjs';
import { shortClassNames } from './shortClassNames.mjs';
import { ROOT } from '../../bin/run.mjs';
import { TOOL_FLAGS } from '../../scripts/build/toolFlags.mjs';

/** @typedef {import('../build/site/Page.tsx').PageProps['assets']} Assets */

/**
 * The thread that runs the engine during the page's build. It first records the opening of the default
 * run, and then renders the guide and the manual. Both jobs share one bundle of the engine.
 */
export class Renderer {
  /** @type {ReturnType<typeof startThread> | undefined} */
  #thread;

  /** Starts the thread. Await this before other work, because the thread is the longest part of the build. */
  start() {
    return (this.#thread ??= startThread());
  }

  /** @returns {Promise<Uint8Array>} */
  async recordOpening() {
    return (await this.start()).opening;
  }

  /**
   * @param {Assets} assets
   * @returns {Promise<ReadonlyMap<string, string | Uint8Array>>} the site's files, by path
   */
  async finishSite(assets) {
    const { worker, site } = await this.start();
    this.#thread = undefined;
    worker.postMessage(assets);
    const files = await site;
    await worker.terminate();
    return files;
  }
}

/** The thread's code is bundled, because it imports the cards with their CSS modules. */
async function startThread() {
  for (const flag of TOOL_FLAGS) setFlagsFromString(flag);
  const outDir = join(ROOT, `.build/site.${process.pid}`);
  await build({
    configFile: false,
    root: ROOT,
    base: './',
    logLevel: 'warn',
    publicDir: false,
    plugins: [shortClassNames()],
    // Node would load all of these libraries, of which the thread uses very little.
    ssr: { noExternal: ['lucide-react', 'radix-ui'] },
    build: {
      ssr: 'tools/build/renderFiles.ts',
      outDir,
      target: 'node20',
      rolldownOptions: {
        ...CONSTANTS,
        output: { ...CONSTANTS.output, codeSplitting: false },
        experimental: { lazyBarrel: true },
        checks: { pluginTimings: false, moduleLevelDirective: false },
      },
    },
  });
  const worker = new Worker(join(ROOT, 'tools/vite/Renderer.worker.mjs'), { workerData: outDir });
  const messages = on(worker, 'message');
  const nextResult = async () => (await messages.next()).value?.[0];
  const opening = nextResult();
  const site = opening.then(nextResult);
  // The build reports a failure of the thread when it asks for a result.
  site.catch(() => {});
  return { worker, opening, site };
}
