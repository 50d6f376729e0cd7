/**
 * Keeps the open run in this browser: at once after each deed, and now and then while what follows from it plays. A run
 * that the page offers anyhow is kept only when somebody has done something to it, or names it.
 */
import type { Miniature } from '../../protocol/Miniature.ts';
import type { RunSetup } from '../../protocol/RunSetup.ts';
import { changeKept, keeper } from '../../store/kept/keptRuns.ts';
import { isLessonOpen, lessonStore } from '../../store/lesson/lesson.ts';
import { askHost } from '../../store/link/link.ts';
import { deedsOf, inputsOfBranch, runStore, type RunState } from '../../store/run.ts';
import { manyRunsStore } from '../../store/runs/manyRuns.ts';
import { traceStore } from '../../store/trace.ts';
import { miniatureOf } from './miniatureOf.ts';

/** A run opens by being played up to its moment: an hour in which nobody did anything is left out. */
const AFTERMATH_US = 60_000_000;
const PERIOD_MS_MIN = 3_000;
/** Writing the file of a large world takes long: it may have a fiftieth of the time. */
const PERIOD_PER_COST = 50;

/** Whether the page offers a run with this setup and so many inputs. */
export type IsOffered = (setup: RunSetup, inputs: number) => boolean;

let isOffered: IsOffered = () => true;
/** Deeds and moment of the last state that was kept. */
let keptDeeds = '';
let keptUs = -1;
let costMs = 0;
let isWaiting = false;

/** @returns stops keeping */
export function keepOpenRuns(offers: IsOffered): () => void {
  isOffered = offers;
  let timer: ReturnType<typeof setTimeout>;
  const tick = (): void => {
    if (runStore.getState().transport.playing) void keepOpenRun();
    timer = setTimeout(tick, Math.max(PERIOD_MS_MIN, costMs * PERIOD_PER_COST));
  };
  const keep = (): void => void keepOpenRun();
  const ends = [
    runStore.subscribe((run, former) => {
      const hasStopped = former.transport.playing && !run.transport.playing;
      if (hasStopped || deedsOf(run) !== deedsOf(former)) keep();
    }),
    lessonStore.subscribe((now, former) => {
      if (isLessonOpen(former) && !isLessonOpen(now)) keep();
    }),
    () => document.removeEventListener('visibilitychange', keep),
    () => clearTimeout(timer),
  ];
  document.addEventListener('visibilitychange', keep);
  tick();
  keep();
  void changeKept();
  return () => ends.forEach((end) => end());
}

/** Keeps it now, if there is anything new in it. */
export async function keepOpenRun(): Promise<void> {
  if (isWaiting || !isOwn() || !hasNews()) return;
  isWaiting = true;
  await changeKept(async () => {
    isWaiting = false;
    await keepState();
  });
}

export function nameOpenRun(name: string): Promise<void> {
  return changeKept(() => keepState(name));
}

/** Null = it is not kept. */
export function keyOfOpenRun(): string | null {
  return keeper.keyOf(lineOf(runStore.getState()));
}

export function miniatureOfOpenRun(): Miniature | null {
  const { summary, setup } = runStore.getState();
  if (summary === null || setup === null) return null;
  return miniatureOf(setup, summary, traceStore.getState().list.events);
}

async function keepState(name?: string): Promise<void> {
  const asked = runStore.getState();
  const askedMs = performance.now();
  const file = await askHost('run.file', null);
  costMs = performance.now() - askedMs;
  const run = runStore.getState();
  const miniature = miniatureOfOpenRun();
  const isWanted = lineOf(run) === lineOf(asked) && (name !== undefined || isOwn());
  if (!file.ok || !isWanted || miniature === null) return;
  const atUs = run.transport.nowUs;
  const facts = { scenario: run.setup?.scenario ?? '', atUs, keptAtMs: Date.now(), miniature };
  await keeper.keep({ ...facts, line: lineOf(run), text: file.value }, name);
  [keptDeeds, keptUs] = [deedsOf(asked), atUs];
}

function isOwn(): boolean {
  const { phase, isLive, setup, transport } = runStore.getState();
  if (phase !== 'running' || isLive || setup === null) return false;
  if (isLessonOpen(lessonStore.getState()) || isOnlyLookedAt()) return false;
  return transport.branch > 0 || !isOffered(setup, inputsOfBranch().length);
}

/** A run of an answer of *Many runs* to which nothing was done: looking at twenty must not push out one's own. */
function isOnlyLookedAt(): boolean {
  const { generation, transport } = runStore.getState();
  const { openedGeneration, openedInputs } = manyRunsStore.getState();
  return (
    generation === openedGeneration &&
    transport.branch === 0 &&
    inputsOfBranch().length <= openedInputs
  );
}

function hasNews(): boolean {
  const run = runStore.getState();
  const untilUs = (inputsOfBranch().at(-1)?.atUs ?? 0) + AFTERMATH_US;
  const { nowUs } = run.transport;
  const isLater = nowUs > keptUs && keptUs < untilUs && nowUs < untilUs + AFTERMATH_US;
  return deedsOf(run) !== keptDeeds || isLater;
}

function lineOf({ generation, transport }: RunState): string {
  return `${generation}/${transport.branch}`;
}
