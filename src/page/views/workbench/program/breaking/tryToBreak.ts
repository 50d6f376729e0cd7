/** Runs the search for a violation of the program in the editor. */
import { createStore } from 'zustand/vanilla';
import {
  searchViolation,
  type ViolationSearch,
} from '../../../../../analysis/runs/breaking/searchViolation.ts';
import type { AttemptRun } from '../../../../../analysis/runs/breaking/Attempt.ts';
import {
  findDecidingTrial,
  findResendTrial,
} from '../../../../../analysis/runs/breaking/findings.ts';
import { openRun, requestOrNotify } from '../../../../store/actions.ts';
import { WorkerPool } from '../../../../store/manyRuns/WorkerPool.ts';
import { inputsOfBranch, runStore } from '../../../../store/run.ts';
import { chosenDraft, draftStore } from '../drafts.ts';
import { prepareDraftRun } from '../runDraft.ts';

interface Breaking {
  /** The workers, while the search is running. */
  readonly pool: WorkerPool | null;
  readonly search: ViolationSearch | null;
}

const IDLE: Breaking = { pool: null, search: null };
export const breakingStore = createStore<Breaking>(() => IDLE);

/** A search and its result apply only while none of these changes. */
function readSubject(): readonly unknown[] {
  const drafts = draftStore.getState();
  const program = [chosenDraft(drafts).source, drafts.ratePerSecond];
  // The editor adopts the number of instances of the run that a search opens.
  const { pool, search } = breakingStore.getState();
  const instances =
    pool === null && search && (findDecidingTrial(search) ?? findResendTrial(search))
      ? 0
      : drafts.instances;
  return [...program, instances, runStore.getState().setup, inputsOfBranch().length];
}

let subject: readonly unknown[] = [];

function show(state: Breaking): void {
  breakingStore.setState(state);
  subject = readSubject();
}

function discardIfOutdated(): void {
  const { pool, search } = breakingStore.getState();
  if ((pool ?? search) === null || readSubject().every((part, at) => part === subject[at])) return;
  breakingStore.setState(IDLE);
  pool?.close();
}

draftStore.subscribe(discardIfOutdated);
runStore.subscribe(discardIfOutdated);

/** @throws InputError as `prepareDraftRun` does */
export async function tryToBreak(): Promise<void> {
  const run = await prepareDraftRun(false);
  if (run === null) return;
  // The headline must not show the result of an earlier program or search.
  if (!(await openRun(run.setup, run.inputs))) return;
  // The search gets every core.
  void requestOrNotify('transport.pause', null);
  const pool = new WorkerPool(() => 0);
  const isWanted = (): boolean => breakingStore.getState().pool === pool;
  breakingStore.getState().pool?.close();
  show({ pool, search: null });
  pool.start();
  const onProgress = (search: ViolationSearch): void => {
    if (isWanted()) show({ pool, search });
  };
  const search = await searchViolation(run, pool, { onProgress }).finally(() => pool.close());
  if (!isWanted()) return;
  const trial = findDecidingTrial(search);
  if (trial) await openRun(search.setup, listOpenedInputs(trial), trial.atUs);
  else void requestOrNotify('transport.play', null);
  show({ pool: null, search });
}

/** Opens a run that the search has reported beside its verdict, and keeps the result. */
export async function openTrial(search: ViolationSearch, trial: AttemptRun): Promise<void> {
  breakingStore.setState(IDLE);
  await openRun(search.setup, listOpenedInputs(trial), trial.atUs);
  show({ pool: null, search });
}

/** The opened run keeps its replication delay, so that a corrected program meets it too. */
function listOpenedInputs({ inputs, atUs }: AttemptRun): AttemptRun['inputs'] {
  return inputs.filter((one) => one.atUs <= atUs || one.input.type !== 'replication.delay');
}
