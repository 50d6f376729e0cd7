/** The top bar's modes. Each returns to the run that the page last showed in that mode. */
import { DEFAULT_DEPLOYMENTS } from '../../model/formats/settings/defaultDeployments.ts';
import { isRemoved, isSentinel, type Mode } from '../../model/protocol/deployment.ts';
import { requestOrNotify } from './actions.ts';
import { openNewRun } from './chosenServer.ts';
import { isLessonOpen, lessonStore } from './lesson/lesson.ts';
import { oneAtATime } from './oneAtATime.ts';
import { restoreVisit } from './restoreVisit.ts';
import { type RunState, isClusterRun } from './run.ts';
import type { Workspace } from './session/session.ts';
import { perWorkspace } from './session/scoped.ts';

const modesOf = perWorkspace(() => ({
  /** The runs that the page has shown, by `visitId`, most recent last. */
  shown: new Map<string, { readonly mode: Mode | null; readonly isPlaying: boolean }>(),
  inTurn: oneAtATime(),
}));

/** Returns the mode of the current topology, or null while there is no node. */
export function currentMode({ setup, summary }: RunState): Mode | null {
  if (setup === null || summary === null || summary.nodes.length === 0) return null;
  if (isClusterRun({ setup, summary })) return 'cluster';
  return summary.nodes.some((node) => isSentinel(node) && !isRemoved(node))
    ? 'sentinel'
    : 'replication';
}

export function chooseMode(workspace: Workspace, mode: Mode): Promise<void> {
  const modes = modesOf(workspace);
  return modes.inTurn(async () => {
    await workspace.whenRunIsReplaced();
    if (currentMode(workspace.session.state) === mode) return;
    const [id, last] = [...modes.shown].findLast(([, one]) => one.mode === mode) ?? [];
    if (id === undefined || !(await restoreVisit(workspace, id)))
      await openNewRun(workspace, DEFAULT_DEPLOYMENTS[mode]);
    else if (last?.isPlaying) await requestOrNotify(workspace.session, 'transport.play', null);
  });
}

/** Records the mode of each run from now on. */
export function watchModes(workspace: Workspace): void {
  workspace.subscribe((run) => {
    if (workspace.isReplacingRun || isLessonOpen(lessonStore.get(workspace))) return;
    modesOf(workspace).shown.delete(run.visitId);
    modesOf(workspace).shown.set(run.visitId, {
      mode: currentMode(run),
      isPlaying: run.transport.playing,
    });
  });
}
