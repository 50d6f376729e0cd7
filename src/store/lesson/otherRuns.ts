/** The runs with other seeds that *Other seeds* has begun, for as long as their step stands. */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { LeftLesson } from '../../lessons/LessonPlayer.ts';
import { playOtherSeeds, type OtherRun } from '../../lessons/otherSeeds.ts';
import type { RequestError } from '../../protocol/messages.ts';
import { WorkerPool } from '../runs/WorkerPool.ts';
import { lessonStore } from './lesson.ts';

export interface OtherRuns {
  /** Null = nobody has asked. */
  readonly runs: readonly OtherRun[] | null;
  readonly error: RequestError | null;
}

/** Starting a worker takes as long as a few runs. */
const HOSTS_MAX = 3;
/** A larger world takes hundreds of MB in each host: one plays them all. */
const SHARED_NODES_MAX = 300;

const otherRunsStore = createStore<OtherRuns>()(() => ({ runs: null, error: null }));
let pools: readonly WorkerPool[] = [];

export function useOtherRuns(): OtherRuns {
  return useStore(otherRunsStore);
}

/** Once for a step. */
export async function playOtherRuns(way: LeftLesson): Promise<void> {
  if (otherRunsStore.getState().runs !== null) return;
  const hostsMax = way.state.facts.setup.processes.length > SHARED_NODES_MAX ? 1 : HOSTS_MAX;
  // A pool that is asked one thing after the other keeps to one host, and so to one run.
  const count = Math.min(hostsMax, new WorkerPool().count);
  const own = (pools = Array.from({ length: count }, () => new WorkerPool()));
  otherRunsStore.setState({ runs: [] });
  const error = await playOtherSeeds(
    way,
    own.map((pool) => pool.ask.bind(pool)),
    (run) => otherRunsStore.setState(({ runs }) => ({ runs: runs && [...runs, run] })),
  );
  if (pools !== own) return;
  closePools();
  otherRunsStore.setState({ error });
}

function closePools(): void {
  for (const pool of pools) pool.close();
  pools = [];
}

lessonStore.subscribe(({ state }, { state: former }) => {
  const isSame =
    state?.lesson === former?.lesson && state?.at === former?.at && state?.seed === former?.seed;
  if (isSame) return;
  closePools();
  otherRunsStore.setState({ runs: null, error: null });
});
