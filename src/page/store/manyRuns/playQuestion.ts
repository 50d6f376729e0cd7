/** Starts and stops the runs of the page's experiment. */
import {
  planExperiment,
  playExperiment,
  type Experiment,
} from '../../../analysis/runs/experiments/Experiment.ts';
import { reuseRuns } from '../../../analysis/runs/experiments/factors/reuseRuns.ts';
import { galleryNameOf } from '../../../analysis/runs/experiments/gallery/galleryQuestions.ts';
import { loadGalleryRuns } from '../../../analysis/runs/experiments/gallery/storedRuns.ts';
import { measurePace } from '../../../analysis/runs/experiments/measurePace.ts';
import { STOPPED, type Workers } from '../../../analysis/runs/experiments/Workers.ts';
import { fail, ok } from '../../../model/base/Result.ts';
import type { Workspace } from '../session/session.ts';
import { acquirePool, drainPool, releasePool } from './experimentPool.ts';
import { manyRunsStore, type ManyRunsState } from './manyRunsStore.ts';
import { keepOwnExperiment } from './ownExperiments.ts';

/** Minimum interval between redraws of the results. */
const REDRAW_MS = 300;

/** Identifies the call of `playQuestion` that is running. */
let attempt: symbol | null = null;
let runningJobs: Promise<unknown> = Promise.resolve();

/** Runs the form's experiment. The runs that the previous experiment or the gallery has are not repeated. */
export async function playQuestion(workspace: Workspace): Promise<void> {
  const { question, experiment: previous, ownId, msPerRun } = manyRunsStore.getState();
  if (question === null) return;
  const isResumed = previous?.many.question === question;
  const read = isResumed ? ok(previous) : planExperiment(question);
  if (!read.ok) {
    stopPlaying(workspace);
    return manyRunsStore.setState({ error: read.error });
  }
  const experiment = read.value;
  if (ownId !== null) keepOwnExperiment(ownId, question);
  if (previous !== null && !isResumed) reuseRuns(previous.many, experiment.many);
  const isReplacing = attempt !== null;
  const own = (attempt = Symbol());
  const pace = { msPerRun: isResumed ? msPerRun : null };
  publish({ experiment, isPlaying: true, error: null, openedDot: null, ...pace });
  const name = galleryNameOf(question);
  // If the stored runs cannot be loaded, they are simulated.
  const stored = name && (await loadGalleryRuns(name).catch(() => null));
  if (stored) reuseRuns(stored, experiment.many);
  if (isReplacing) await drainPool(runningJobs);
  if (attempt === own) await playJobs(workspace, experiment, own);
}

async function playJobs(workspace: Workspace, experiment: Experiment, own: symbol): Promise<void> {
  const { many } = experiment;
  const { done: doneBefore } = many;
  const beganMs = performance.now();
  let drawnMs = beganMs;
  let drawnSeeds = many.completeSeeds;
  const draw = (more: Partial<ManyRunsState> = {}): void => {
    drawnMs = performance.now();
    drawnSeeds = many.completeSeeds;
    const msPerRun = measurePace(many, drawnMs - beganMs, doneBefore);
    publish({ ...(msPerRun !== null && { msPerRun }), ...more });
  };
  const jobs = playExperiment(experiment, workersOf(workspace, own), () => {
    const isFirstAnswer = drawnSeeds === 0 && many.completeSeeds > 0;
    if (attempt === own && (isFirstAnswer || performance.now() - drawnMs >= REDRAW_MS)) draw();
  });
  runningJobs = jobs;
  const failure = await jobs;
  if (attempt !== own) return;
  releasePool(workspace, failure === null ? 'finished' : 'aborted');
  attempt = null;
  draw({ isPlaying: false, error: failure });
}

/** The pool's workers, which take no further runs once another attempt has begun. */
function workersOf(workspace: Workspace, own: symbol): Workers {
  const pool = acquirePool(workspace);
  return {
    get count() {
      return pool.count;
    },
    measure: async (plan, onProgress) =>
      attempt === own ? pool.measure(plan, onProgress) : fail(STOPPED),
  };
}

/** Stops the experiment and keeps the results so far. */
export function stopPlaying(workspace: Workspace): void {
  if (attempt === null) return;
  releasePool(workspace, 'aborted');
  attempt = null;
  publish({ isPlaying: false });
}

function publish(changes: Partial<ManyRunsState>): void {
  manyRunsStore.setState(({ version }) => ({ version: version + 1, ...changes }));
}
