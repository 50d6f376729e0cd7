/** Runs the search for a violation of the program in the editor. */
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
import { chosenDraft, draftStore } from '../drafts.ts';
import { prepareDraftRun } from '../runDraft.ts';
import type { Workspace } from '../../../../store/session/session.ts';
import { createWorkspaceStore, perWorkspace } from '../../../../store/session/scoped.ts';

interface Breaking {
  /** The workers, while the search is running. */
  readonly pool: WorkerPool | null;
  readonly search: ViolationSearch | null;
}

const IDLE: Breaking = { pool: null, search: null };
export const breakingStore = createWorkspaceStore<Breaking>(() => IDLE, watchSubject);

/** A search and its result apply only while none of these changes. */
function readSubject(workspace: Workspace): readonly unknown[] {
  const drafts = draftStore.getState();
  const program = [chosenDraft(drafts).source, drafts.ratePerSecond];
  // The editor adopts the number of instances of the run that a search opens.
  const { pool, search } = breakingStore.get(workspace);
  const instances =
    pool === null && search && (findDecidingTrial(search) ?? findResendTrial(search))
      ? 0
      : drafts.instances;
  return [...program, instances, workspace.session.state.setup, workspace.session.inputs.length];
}

const searchedOf = perWorkspace(() => ({ subject: [] as readonly unknown[] }));

function show(workspace: Workspace, state: Breaking): void {
  breakingStore.set(workspace, state);
  searchedOf(workspace).subject = readSubject(workspace);
}

function discardIfOutdated(workspace: Workspace): void {
  const { pool, search } = breakingStore.get(workspace);
  if (
    (pool ?? search) === null ||
    readSubject(workspace).every((part, at) => part === searchedOf(workspace).subject[at])
  )
    return;
  breakingStore.set(workspace, IDLE);
  pool?.close();
}

function watchSubject(workspace: Workspace): void {
  workspace.onDispose(draftStore.subscribe(() => discardIfOutdated(workspace)));
  workspace.subscribe(() => discardIfOutdated(workspace));
}

/** @throws InputError as `prepareDraftRun` does */
export async function tryToBreak(workspace: Workspace): Promise<void> {
  const run = await prepareDraftRun(workspace.session, false);
  if (run === null) return;
  // The headline must not show the result of an earlier program or search.
  if (!(await openRun(workspace, run.setup, run.inputs))) return;
  // The search gets every core.
  void requestOrNotify(workspace.session, 'transport.pause', null);
  const pool = new WorkerPool(() => 0);
  const isWanted = (): boolean => breakingStore.get(workspace).pool === pool;
  breakingStore.get(workspace).pool?.close();
  show(workspace, { pool, search: null });
  pool.start();
  const onProgress = (search: ViolationSearch): void => {
    if (isWanted()) show(workspace, { pool, search });
  };
  const search = await searchViolation(run, pool, { onProgress }).finally(() => pool.close());
  if (!isWanted()) return;
  const trial = findDecidingTrial(search);
  if (trial) await openRun(workspace, search.setup, listOpenedInputs(trial), trial.atUs);
  else void requestOrNotify(workspace.session, 'transport.play', null);
  show(workspace, { pool: null, search });
}

/** Opens a run that the search has reported beside its verdict, and keeps the result. */
export async function openTrial(
  workspace: Workspace,
  search: ViolationSearch,
  trial: AttemptRun,
): Promise<void> {
  breakingStore.set(workspace, IDLE);
  await openRun(workspace, search.setup, listOpenedInputs(trial), trial.atUs);
  show(workspace, { pool: null, search });
}

/** The opened run keeps its replication delay, so that a corrected program meets it too. */
function listOpenedInputs({ inputs, atUs }: AttemptRun): AttemptRun['inputs'] {
  return inputs.filter((one) => one.atUs <= atUs || one.input.type !== 'replication.delay');
}
