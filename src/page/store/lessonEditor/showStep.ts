/** Moves the page's run to the selected step, and keeps what the author has done in the run. */
import { agreeUntil, setupKeyOf } from '../../../content/lessons/editing/agreeUntil.ts';
import { AFTER_STEP_US } from '../../../content/lessons/editing/editSteps.ts';
import { needsPlayer } from '../../../content/lessons/editing/locateOutline.ts';
import {
  branchIndexOf,
  runOfStep,
  type Outline,
} from '../../../content/lessons/editing/Outline.ts';
import type { LessonHost } from '../../../content/lessons/LessonHost.ts';
import { LessonPlayer } from '../../../content/lessons/LessonPlayer.ts';
import type { BranchTree } from '../../../model/protocol/messages.ts';
import type { RunPosition } from '../../../model/protocol/RunPosition.ts';
import type { RunSetup } from '../../../model/protocol/RunSetup.ts';
import { applyOpenedRun, requestOrNotify } from '../actions.ts';
import { LESSON_SEED } from '../lesson/lesson.ts';
import { readOpenRun } from '../readOpenRun.ts';
import { selectNode } from '../selection.ts';
import { cursorStore } from '../time/cursor.ts';
import { endSegmentPlayback } from '../time/playSegments.ts';
import { currentOutline, editorStore, positionKeyOf } from './editor.ts';
import type { Workspace } from '../session/session.ts';
import { perWorkspace } from '../session/scoped.ts';

/** The runs that the editor has replaced, by their setup. They may have inputs that no step uses yet. */
const replacedOf = perWorkspace(() => new Map<string, BranchTree>());

/** Lets the lesson player and the proposal use the page's run, without playback. */
export function editorHostOf(workspace: Workspace): LessonHost {
  return {
    ask: workspace.ask,
    opened: (opened) => applyOpenedRun(workspace, opened),
    play: async () => {},
    changed: () => {},
  };
}

export async function keepOpenRun(workspace: Workspace): Promise<void> {
  const { setup } = workspace.session.state;
  const tree = await workspace.ask('branch.tree', null);
  if (setup !== null && tree.ok) replacedOf(workspace).set(setupKeyOf(setup), tree.value);
}

export function forgetKeptRuns(workspace: Workspace): void {
  replacedOf(workspace).clear();
}

export async function pauseRun(workspace: Workspace): Promise<void> {
  endSegmentPlayback(workspace);
  cursorStore.set(workspace.session, { atUs: null });
  if (workspace.session.state.phase === 'running')
    await requestOrNotify(workspace.session, 'transport.pause', null);
}

/** @param usesOpenRun false if the open run is not the author's, as after a preview */
export async function showStep(workspace: Workspace, usesOpenRun = true): Promise<void> {
  const outline = currentOutline(workspace);
  if (outline === null) return;
  editorStore.set(workspace, { isAtStep: true });
  await pauseRun(workspace);
  const isThere = needsPlayer(outline.lesson)
    ? await playTo(workspace, outline)
    : await seekTo(workspace, outline, usesOpenRun && workspace.session.state.phase === 'running');
  const open = await readOpenRun(workspace.session);
  selectNode(workspace.session, null);
  editorStore.set(workspace, {
    stepKey: isThere && open ? positionKeyOf(workspace, open.atUs) : null,
  });
}

async function playTo(workspace: Workspace, { lesson, at }: Outline): Promise<boolean> {
  const player = new LessonPlayer(editorHostOf(workspace));
  await player.open(lesson, at, LESSON_SEED);
  return player.state?.at === at;
}

async function seekTo(
  workspace: Workspace,
  outline: Outline,
  usesOpenRun: boolean,
): Promise<boolean> {
  const run = runOfStep(outline, outline.at);
  const lastUs = lastTimeOn(outline);
  if (run === null || !(await openBranch(workspace, run, lastUs, usesOpenRun))) return false;
  const open = await readOpenRun(workspace.session);
  // A proposal can have steps that the author has not played yet, and the timeline needs their moments.
  if (open !== null && open.run.atUs < lastUs)
    await workspace.ask('transport.seek', { atUs: lastUs });
  const stepUs = outline.timings[outline.at]?.atUs ?? null;
  if (stepUs === null) return false;
  const laterUs = stepUs + AFTER_STEP_US;
  const hasInput = open?.run.inputs.some(({ atUs }) => atUs === laterUs);
  return (
    await requestOrNotify(workspace.session, 'transport.seek', {
      atUs: hasInput ? stepUs : laterUs,
    })
  ).ok;
}

/** Returns the time of the last step on the selected step's branch. */
function lastTimeOn({ lesson, timings, at }: Outline): number {
  const branch = branchIndexOf(lesson.steps[at]);
  const own = timings.filter((_timing, place) => branchIndexOf(lesson.steps[place]) === branch);
  return Math.max(0, ...own.map(({ atUs }) => atUs ?? 0));
}

/** Opens a branch that is the same as `run` until a time. It prefers the one that the author used last. */
async function openBranch(
  workspace: Workspace,
  run: RunPosition,
  untilUs: number,
  usesOpen: boolean,
): Promise<boolean> {
  const findIn = ({ branches, branch }: BranchTree, setup: RunSetup): number | undefined =>
    [...branches.filter(({ id }) => id === branch), ...branches.toReversed()].find(({ inputs }) =>
      agreeUntil({ setup, inputs }, run, untilUs),
    )?.id;
  const { setup } = workspace.session.state;
  const open = usesOpen ? await workspace.ask('branch.tree', null) : null;
  const branch = open?.ok && setup !== null ? findIn(open.value, setup) : undefined;
  if (open?.ok && branch !== undefined)
    return (
      branch === open.value.branch ||
      (await requestOrNotify(workspace.session, 'branch.switch', { branch })).ok
    );
  const kept = replacedOf(workspace).get(setupKeyOf(run.setup));
  const keptBranch = kept && findIn(kept, run.setup);
  if (usesOpen) await keepOpenRun(workspace);
  const answer =
    kept && keptBranch !== undefined
      ? await requestOrNotify(workspace.session, 'run.restore', {
          ...kept,
          setup: run.setup,
          branch: keptBranch,
          atUs: kept.branches[keptBranch]?.headUs ?? 0,
        })
      : await requestOrNotify(workspace.session, 'run.open', run);
  if (answer.ok) applyOpenedRun(workspace, answer.value);
  return answer.ok;
}
