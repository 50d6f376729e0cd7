/**
 * Undo continues the run on a branch without the user's last action. Redo returns to the branch and
 * the time that Undo left. Both keep a playing run playing.
 */
import { countActions } from '../../../content/lessons/challenges/allowedActions.ts';
import type { BranchTree } from '../../../model/protocol/messages.ts';
import type { TimedInput } from '../../../model/protocol/WorldInput.ts';
import { openRun, requestOrNotify, watchPlaybackControl } from '../actions.ts';
import { consoleStore, setConsoleNode, type PendingCommand } from '../console/consoleLog.ts';
import { restoreConsole } from '../console/restoreConsole.ts';
import { endNotice } from '../notices.ts';
import { oneAtATime } from '../oneAtATime.ts';
import { ACTUAL_STATE, keepSelected, selectionStore, showViewOf } from '../selection.ts';
import { cursorStore } from '../time/cursor.ts';
import { offersUndo } from './offersUndo.ts';
import { scriptedInputs, userActions, type UserAction } from './userActions.ts';
import type { RunSession, Workspace } from '../session/session.ts';
import { createRunStore, perRun } from '../session/scoped.ts';

interface Undone {
  readonly action: UserAction;
  /** The position that Redo returns to, and what the console was waiting for there. */
  readonly from: { readonly branch: number; readonly atUs: number };
  readonly underWay: PendingCommand;
  /** The branch that Undo opened, and the result of `countActions` for it then. */
  readonly branch: number;
  readonly inputCount: number;
}

interface UndoState {
  /** The actions that were undone, most recent last. */
  readonly undone: readonly Undone[];
  /** The result of `lineOf` for each branch that Undo created. */
  readonly lines: Readonly<Record<number, string>>;
}

export const undoStore = createRunStore<UndoState>(() => ({ undone: [], lines: {} }));

const inTurnOf = perRun(() => oneAtATime());

/**
 * Returns a key that a branch of the open run shares with the branches that Undo made from it. They
 * are saved as one run, so that undoing does not evict the user's other runs.
 */
export function lineOf(session: RunSession, branch = session.state.transport.branch): string {
  return undoStore.get(session).lines[branch] ?? `${session.state.visitId}/${branch}`;
}

/** Returns what Redo would restore, or null if the user has acted or left the branch since Undo. */
export function nextRedo(
  session: RunSession,
  branch: number,
  inputs: readonly TimedInput[],
): Undone | null {
  const last = undoStore.get(session).undone.at(-1);
  if (last?.branch !== branch) return null;
  return countActions(inputs) === last.inputCount ? last : null;
}

/** @param script the inputs of the run's scenario, which are never undone */
export function undo(session: RunSession, script: readonly TimedInput[]): Promise<void> {
  return withTree(session, async ({ branches, branch, atUs }, inputs) => {
    const action = userActions(inputs, script).findLast((one) => one.atUs <= atUs);
    if (action === undefined) return;
    const scripted = scriptedInputs(inputs, script);
    const kept = inputs.filter((one, at) => at < action.index || scripted.has(one));
    const line = lineOf(session, branch);
    const text = JSON.stringify(kept);
    // Alternating between Undo and Redo in a paused run reuses one branch.
    const same = branches.find(
      (one) =>
        one.headUs === action.atUs &&
        lineOf(session, one.id) === line &&
        JSON.stringify(one.inputs) === text,
    );
    const target = same?.id ?? branches.length;

    const { underWay } = consoleStore.get(session);
    const entry = {
      action,
      from: { branch, atUs },
      underWay,
      branch: target,
      inputCount: countActions(kept),
    };
    undoStore.set(session, ({ undone, lines }) => ({
      undone: [...(nextRedo(session, branch, inputs) === null ? [] : undone), entry],
      lines: { ...lines, [target]: line },
    }));
    const wasTyped = inputs
      .slice(action.index)
      .some(({ input }) => input.type === 'console.command' && input.console === 0);
    forgetRemovedNodes(session, inputs.slice(0, action.index));
    const later = kept.filter((one) => one.atUs >= action.atUs);
    await travel(session, wasTyped ? 'nothing' : underWay, () =>
      same === undefined
        ? requestOrNotify(session, 'run.again', { atUs: action.atUs, inputs: later })
        : requestOrNotify(session, 'branch.switch', { branch: target }),
    );
  });
}

export function redo(session: RunSession): Promise<void> {
  return withTree(session, async ({ branch, branches }, inputs) => {
    const next = nextRedo(session, branch, inputs);
    if (next === null) return;
    const { from, underWay } = next;
    undoStore.set(session, ({ undone }) => ({ undone: undone.slice(0, -1) }));
    await travel(session, underWay, async () => {
      await requestOrNotify(session, 'branch.switch', { branch: from.branch });
      if (branches[from.branch]?.headUs !== from.atUs)
        await requestOrNotify(session, 'transport.seek', { atUs: from.atUs });
    });
  });
}

/** Opens the run again without the user's actions. The browser's Back returns to the current run. */
export function startOver(workspace: Workspace, script: readonly TimedInput[]): Promise<void> {
  return withTree(workspace.session, async ({ branches: [first] }) => {
    const { setup } = workspace.session.state;
    if (setup !== null)
      await openRun(workspace, setup, [...scriptedInputs(first?.inputs ?? [], script)]);
  });
}

/** Reads the position from the worker, because the page's copy lags behind quick key presses. */
function withTree(
  session: RunSession,
  act: (tree: BranchTree, inputs: readonly TimedInput[]) => Promise<void>,
): Promise<void> {
  return inTurnOf(session)(async () => {
    const tree = await session.ask('branch.tree', null);
    const isSameRun = !session.workspace.isReplacingRun && !session.state.isClosed;
    if (tree.ok && isSameRun && offersUndo(session))
      await act(tree.value, tree.value.branches[tree.value.branch]?.inputs ?? []);
  });
}

/** Runs `move`, and keeps the playback state and the console's output. */
async function travel(
  session: RunSession,
  underWay: PendingCommand,
  move: () => Promise<unknown>,
): Promise<void> {
  const { transport } = session.state;
  const { entries, node } = consoleStore.get(session);
  const wasSteered = watchPlaybackControl(session.workspace);
  endNotice('branch');
  cursorStore.set(session, { atUs: null });
  await move();
  if (session.workspace.isReplacingRun || session.state.isClosed) return;
  await restoreConsole(session, { entries, node, underWay });
  if (transport.playing && !wasSteered()) await requestOrNotify(session, 'transport.play', null);
}

/** Moves the console and the point of view away from nodes that the kept inputs do not add. */
function forgetRemovedNodes(session: RunSession, kept: readonly TimedInput[]): void {
  const added = kept.filter(({ input }) => input.type === 'process.add').length;
  const count = (session.state.setup?.processes.length ?? 0) + added;
  keepSelected(session, session.state.summary?.nodes.slice(0, count) ?? []);
  if (consoleStore.get(session).node >= count) setConsoleNode(session, 0);
  if (selectionStore.get(session).seenBy >= count) showViewOf(session, ACTUAL_STATE);
}
