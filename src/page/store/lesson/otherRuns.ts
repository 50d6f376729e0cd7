/**
 * The runs started by a lesson's "Other seeds" button. They are kept until the lesson moves to
 * another step.
 */
import type { SuspendedLesson } from '../../../content/lessons/LessonRun.ts';
import { playOtherSeeds, type OtherRun } from '../../../content/lessons/otherSeeds.ts';
import type { RequestError } from '../../../model/protocol/messages.ts';
import { WorkerPool } from '../manyRuns/WorkerPool.ts';
import { lessonStore } from './lesson.ts';
import type { Workspace } from '../session/session.ts';
import { createWorkspaceStore, perWorkspace } from '../session/scoped.ts';
import { useScopedStore } from '../session/context.ts';

export interface OtherRuns {
  /** The finished runs, or null until the user requests them. */
  readonly runs: readonly OtherRun[] | null;
  readonly error: RequestError | null;
}

/**
 * Maximum number of workers. More would gain little, because starting a worker takes as long as
 * simulating a few runs.
 */
const HOSTS_MAX = 3;
/**
 * Above this many nodes, a simulation needs hundreds of MB per worker, so a single worker simulates
 * all runs.
 */
const SHARED_NODES_MAX = 300;

const otherRunsStore = createWorkspaceStore<OtherRuns>(
  () => ({ runs: null, error: null }),
  discardOnStep,
);
const workersOf = perWorkspace(() => ({ pools: [] as readonly WorkerPool[] }));

export function useOtherRuns(): OtherRuns {
  return useScopedStore(otherRunsStore);
}

/** Starts the runs with other seeds, at most once per step. */
export async function playOtherRuns(workspace: Workspace, way: SuspendedLesson): Promise<void> {
  const workers = workersOf(workspace);
  if (otherRunsStore.get(workspace).runs !== null) return;
  const hostsMax = way.state.facts.setup.processes.length > SHARED_NODES_MAX ? 1 : HOSTS_MAX;
  // Use a separate `WorkerPool` for each worker. A pool that receives one request at a time starts
  // only one worker, so all requests for one lesson run reach the same simulation.
  const count = Math.min(hostsMax, new WorkerPool().count);
  const own = (workers.pools = Array.from({ length: count }, () => new WorkerPool()));
  otherRunsStore.set(workspace, { runs: [] });
  const error = await playOtherSeeds(
    way,
    own.map((pool) => pool.ask.bind(pool)),
    (run) => otherRunsStore.set(workspace, ({ runs }) => ({ runs: runs && [...runs, run] })),
  );
  if (workers.pools !== own) return;
  closePools(workspace);
  otherRunsStore.set(workspace, { error });
}

function closePools(workspace: Workspace): void {
  const workers = workersOf(workspace);
  for (const pool of workers.pools) pool.close();
  workers.pools = [];
}

function discardOnStep(workspace: Workspace): void {
  workspace.onDispose(() => closePools(workspace));
  lessonStore.subscribe(workspace, ({ state }, { state: previous }) => {
    const isSame =
      state?.lesson === previous?.lesson &&
      state?.at === previous?.at &&
      state?.seed === previous?.seed;
    if (isSame) return;
    closePools(workspace);
    otherRunsStore.set(workspace, { runs: null, error: null });
  });
}
