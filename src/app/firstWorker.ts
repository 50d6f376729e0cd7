/**
 * Starts the first simulation worker and decodes the recorded opening while the page's script is
 * still downloading. Both need several turns of the main thread, which is idle then but busy once
 * the page renders. The build makes this module a separate script (`scripts/earlyScript.mjs`), so
 * its imports must stay small.
 */
import type { Opening } from '../protocol/Opening.ts';
import { fetchOpening } from '../store/link/opening/fetchOpening.ts';
import { trustOwnScripts } from './trustOwnScripts.ts';

interface Prepared {
  readonly worker: Worker;
  readonly opening: Promise<Opening | null>;
}

/** The bridge server adds this element to the page that it serves. That page needs no worker. */
export const LIVE_META = document.querySelector<HTMLMetaElement>('meta[name="slotscope-live"]');

let first: Prepared | null = null;

trustOwnScripts();
if (LIVE_META === null) prepareFirst();

/** If the worker cannot start, it is discarded. The page then tries again and shows the error. */
function prepareFirst(): void {
  try {
    first = prepare();
    first.worker.onerror = () => (first = null);
  } catch {
    first = null;
  }
}

function prepare(): Prepared {
  return { worker: makeWorker(), opening: fetchOpening() };
}

/** Creates a worker, which fetches the engine when it receives its first message. */
export function makeWorker(): Worker {
  return new Worker(new URL('../worker/engine.worker.ts', import.meta.url), { type: 'module' });
}

/**
 * Returns a worker that is loading the engine, and the recording to play meanwhile. Calls after the
 * first create a new worker.
 */
export function takeWorker(): Prepared {
  const taken = first ?? prepare();
  first = null;
  taken.worker.postMessage(null);
  return taken;
}
