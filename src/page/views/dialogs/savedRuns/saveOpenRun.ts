/**
 * Saves the open run in the browser, immediately after each user action and then periodically for a
 * while. A built-in run is saved only after the user has changed or named it.
 */
import type { RunSetup } from '../../../../model/protocol/RunSetup.ts';
import { changeSavedRuns, saver } from '../../../store/saved/savedRuns.ts';
import { isLessonOpen, lessonStore } from '../../../store/lesson/lesson.ts';
import { askHost } from '../../../store/link/link.ts';
import { historyKeyOf, inputsOfBranch, runStore } from '../../../store/run.ts';
import { isViewingRun } from '../../../store/manyRuns/manyRuns.ts';
import { branchKeyOf } from '../../../store/time/slowMotion.ts';
import { traceStore } from '../../../store/trace.ts';
import { reportUnsaved } from '../../../store/work/unsavedScreens.ts';
import { currentWords } from '../../shared/language/useT.ts';
import { actionsOfBranch } from '../../shared/undo/undoCommands.ts';
import { previewOf } from './previewOf.ts';
import { describeRun } from './runTitle.ts';
import { lineOf } from '../../../store/undo/undo.ts';

/**
 * Maximum simulated time after the user's last action that is included in a saved run. Opening a
 * saved run simulates it again from the start, so a long idle period would only slow that down.
 */
const AFTERMATH_US = 60_000_000;
const PERIOD_MS_MIN = 3_000;
/**
 * Serializing a large simulation is slow, so the save interval is at least this many times the
 * duration of a save.
 */
const PERIOD_PER_COST = 50;

/** Whether a run with this setup and number of inputs is a built-in one. */
export type IsBuiltIn = (setup: RunSetup, inputs: number) => boolean;

let isOffered: IsBuiltIn = () => true;
/**
 * The state at the last save: a fingerprint of the user's actions (`savedActions`) and the
 * simulated time (`savedUs`).
 */
let savedActions = '';
let savedUs = -1;
let costMs = 0;
let isWaiting = false;

/** @returns a function that stops saving */
export function startAutosave(offers: IsBuiltIn): () => void {
  isOffered = offers;
  let timer: ReturnType<typeof setTimeout>;
  const tick = (): void => {
    if (runStore.getState().transport.playing) void saveOpenRun();
    timer = setTimeout(tick, Math.max(PERIOD_MS_MIN, costMs * PERIOD_PER_COST));
  };
  const keep = (): void => void saveOpenRun();
  const ends = [
    runStore.subscribe((run, previous) => {
      const hasStopped = previous.transport.playing && !run.transport.playing;
      if (hasStopped || historyKeyOf(run) !== historyKeyOf(previous)) keep();
    }),
    lessonStore.subscribe((now, previous) => {
      if (isLessonOpen(previous) && !isLessonOpen(now)) keep();
    }),
    () => document.removeEventListener('visibilitychange', keep),
    () => clearTimeout(timer),
  ];
  document.addEventListener('visibilitychange', keep);
  tick();
  keep();
  void changeSavedRuns();
  return () => ends.forEach((end) => end());
}

/** Saves the open run now if it has changed. */
export async function saveOpenRun(): Promise<void> {
  if (isWaiting || !isOwn() || !hasChanged()) return;
  isWaiting = true;
  await changeSavedRuns(async () => {
    isWaiting = false;
    await saveState();
  });
}

export function nameOpenRun(name: string): Promise<void> {
  return changeSavedRuns(() => saveState(name));
}

/** Returns the open run's storage key, or null if the run is not saved. */
export function keyOfOpenRun(): string | null {
  return saver.keyOf(lineOf());
}

async function saveState(name?: string): Promise<void> {
  const asked = runStore.getState();
  const askedMs = performance.now();
  const file = await askHost('run.file', null);
  costMs = performance.now() - askedMs;
  const run = runStore.getState();
  const isWanted = branchKeyOf(run) === branchKeyOf(asked) && (name !== undefined || isOwn());
  if (!file.ok || !isWanted || run.summary === null) return;
  const miniature = { outcome: previewOf(run.summary, traceStore.getState().list.events) };
  const atUs = run.transport.nowUs;
  const facts = { scenario: run.setup?.scenario ?? '', atUs, keptAtMs: Date.now(), miniature };
  const description = describeRun(actionsOfBranch(), run.summary.nodes, currentWords());
  const [line, version] = [lineOf(), historyKeyOf(asked)];
  try {
    await saver.keep({ ...facts, description, line, text: file.value }, name);
  } catch (thrown) {
    if (version !== savedActions) reportUnsaved(line, { kind: 'run', version, file: file.value });
    throw thrown;
  }
  reportUnsaved(line, null);
  [savedActions, savedUs] = [version, atUs];
}

function isOwn(): boolean {
  const { phase, isLive, setup, transport } = runStore.getState();
  if (phase !== 'running' || isLive || setup === null) return false;
  if (isLessonOpen(lessonStore.getState()) || isViewingRun()) return false;
  return transport.branch > 0 || !isOffered(setup, inputsOfBranch().length);
}

function hasChanged(): boolean {
  const run = runStore.getState();
  const untilUs = (inputsOfBranch().at(-1)?.atUs ?? 0) + AFTERMATH_US;
  const { nowUs } = run.transport;
  const isLater = nowUs > savedUs && savedUs < untilUs && nowUs < untilUs + AFTERMATH_US;
  return historyKeyOf(run) !== savedActions || isLater;
}
