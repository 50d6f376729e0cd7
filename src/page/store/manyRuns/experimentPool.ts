/**
 * The workers of "Many runs". They exist while the view is open or an experiment is running, so
 * that the next question finds the engine loaded and compiled.
 */
import { WorkerPool } from './WorkerPool.ts';
import type { Workspace } from '../session/session.ts';

/** About the time in which a new worker finishes its first run. */
const DRAIN_MS = 1_000;

let pool: WorkerPool | null = null;
let isKeptWarm = false;
let isInUse = false;

/** Starts the workers ahead of the first question. Returns a function that stops keeping them. */
export function keepPoolWarm(workspace: Workspace): () => void {
  isKeptWarm = true;
  startedPool(workspace);
  return () => {
    isKeptWarm = false;
    if (!isInUse) closePool();
  };
}

export function acquirePool(workspace: Workspace): WorkerPool {
  isInUse = true;
  return startedPool(workspace);
}

/**
 * Ends an experiment's use of the pool. The workers of an aborted experiment are replaced, because
 * a run can take minutes and only terminating its worker interrupts it.
 */
export function releasePool(workspace: Workspace, outcome: 'finished' | 'aborted'): void {
  isInUse = false;
  if (outcome === 'aborted' || !isKeptWarm) closePool();
  if (isKeptWarm) startedPool(workspace);
}

/**
 * Lets the runs of a replaced experiment end, because new workers would have to load the engine again.
 * If the runs take longer than that, their workers are replaced.
 */
export async function drainPool(runs: Promise<unknown>): Promise<void> {
  const drained = pool;
  const timeout = new Promise<false>((resolve) => setTimeout(resolve, DRAIN_MS, false));
  const hasEnded = await Promise.race([runs.then(() => true), timeout]);
  if (!hasEnded && pool === drained) closePool();
}

function startedPool(workspace: Workspace): WorkerPool {
  pool ??= new WorkerPool(() => (workspace.session.state.transport.playing ? 1 : 0));
  pool.start();
  return pool;
}

function closePool(): void {
  pool?.close();
  pool = null;
}
