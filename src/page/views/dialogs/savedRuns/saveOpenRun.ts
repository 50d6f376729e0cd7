/**
 * Saves the open run in the browser, immediately after each user action and then periodically for a
 * while. A built-in run is saved only after the user has changed or named it.
 */
import type { RunSetup } from '../../../../model/protocol/RunSetup.ts';
import { changeSavedRuns, saver } from '../../../store/saved/savedRuns.ts';
import { isLessonOpen, lessonStore } from '../../../store/lesson/lesson.ts';
import { historyKeyOf } from '../../../store/run.ts';
import { isViewingRun } from '../../../store/manyRuns/manyRuns.ts';
import { branchKeyOf } from '../../../store/time/slowMotion.ts';
import { traceStore } from '../../../store/trace.ts';
import { reportUnsaved } from '../../../store/work/unsavedScreens.ts';
import { currentWords } from '../../shared/language/useT.ts';
import { actionsOfBranch } from '../../shared/undo/undoCommands.ts';
import { previewOf } from './previewOf.ts';
import { describeRun } from './runTitle.ts';
import { lineOf } from '../../../store/undo/undo.ts';
import type { Workspace } from '../../../store/session/session.ts';
import { perWorkspace } from '../../../store/session/scoped.ts';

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

const savingOf = perWorkspace(() => ({
  isOffered: (() => true) as IsBuiltIn,
  /**
   * The state at the last save: a fingerprint of the user's actions (`savedActions`) and the
   * simulated time (`savedUs`).
   */
  savedActions: '',
  savedUs: -1,
  costMs: 0,
  isWaiting: false,
}));

/** @returns a function that stops saving */
export function startAutosave(workspace: Workspace, offers: IsBuiltIn): () => void {
  const saving = savingOf(workspace);
  saving.isOffered = offers;
  let timer: ReturnType<typeof setTimeout>;
  const tick = (): void => {
    if (workspace.session.state.transport.playing) void saveOpenRun(workspace);
    timer = setTimeout(tick, Math.max(PERIOD_MS_MIN, saving.costMs * PERIOD_PER_COST));
  };
  const keep = (): void => void saveOpenRun(workspace);
  const ends = [
    workspace.subscribe((run, previous) => {
      const hasStopped = previous.transport.playing && !run.transport.playing;
      if (hasStopped || historyKeyOf(run) !== historyKeyOf(previous)) keep();
    }),
    lessonStore.subscribe(workspace, (now, previous) => {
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
export async function saveOpenRun(workspace: Workspace): Promise<void> {
  const saving = savingOf(workspace);
  if (saving.isWaiting || !isOwn(workspace) || !hasChanged(workspace)) return;
  saving.isWaiting = true;
  await changeSavedRuns(async () => {
    saving.isWaiting = false;
    await saveState(workspace);
  });
}

export function nameOpenRun(workspace: Workspace, name: string): Promise<void> {
  return changeSavedRuns(() => saveState(workspace, name));
}

/** Returns the open run's storage key, or null if the run is not saved. */
export function keyOfOpenRun(workspace: Workspace): string | null {
  return saver.keyOf(lineOf(workspace.session));
}

async function saveState(workspace: Workspace, name?: string): Promise<void> {
  const saving = savingOf(workspace);
  const asked = workspace.session.state;
  const askedMs = performance.now();
  const file = await workspace.ask('run.file', null);
  saving.costMs = performance.now() - askedMs;
  const run = workspace.session.state;
  const isWanted =
    branchKeyOf(run) === branchKeyOf(asked) && (name !== undefined || isOwn(workspace));
  if (!file.ok || !isWanted || run.summary === null) return;
  const miniature = {
    outcome: previewOf(run.summary, traceStore.get(workspace.session).list.events),
  };
  const atUs = run.transport.nowUs;
  const facts = { scenario: run.setup?.scenario ?? '', atUs, keptAtMs: Date.now(), miniature };
  const description = describeRun(
    actionsOfBranch(workspace.session),
    run.summary.nodes,
    currentWords(),
  );
  const [line, version] = [lineOf(workspace.session), historyKeyOf(asked)];
  try {
    await saver.keep({ ...facts, description, line, text: file.value }, name);
  } catch (thrown) {
    if (version !== saving.savedActions)
      reportUnsaved(line, { kind: 'run', version, file: file.value });
    throw thrown;
  }
  reportUnsaved(line, null);
  [saving.savedActions, saving.savedUs] = [version, atUs];
}

function isOwn(workspace: Workspace): boolean {
  const { phase, isLive, setup, transport } = workspace.session.state;
  if (phase !== 'running' || isLive || setup === null) return false;
  if (isLessonOpen(lessonStore.get(workspace)) || isViewingRun(workspace)) return false;
  return (
    transport.branch > 0 || !savingOf(workspace).isOffered(setup, workspace.session.inputs.length)
  );
}

function hasChanged(workspace: Workspace): boolean {
  const saving = savingOf(workspace);
  const run = workspace.session.state;
  const untilUs = (workspace.session.inputs.at(-1)?.atUs ?? 0) + AFTERMATH_US;
  const { nowUs } = run.transport;
  const isLater =
    nowUs > saving.savedUs && saving.savedUs < untilUs && nowUs < untilUs + AFTERMATH_US;
  return historyKeyOf(run) !== saving.savedActions || isLater;
}
