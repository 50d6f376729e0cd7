/** Asks by itself whether a deployment is safe where that is not plain to see, and forgets the answer after any deed. */
import type { RunSetup } from '../../protocol/RunSetup.ts';
import { isLessonOpen, lessonStore } from '../lesson/lesson.ts';
import { canBeTried } from '../link/askForTrials.ts';
import { deedsOf, inputsOfBranch, runStore, type RunState } from '../run.ts';
import { askForSurvey } from './askForSurvey.ts';

/** @returns ends it */
export function watchSafety(): () => void {
  let lookedAt = -1;
  const look = (run: RunState, former: RunState): void => {
    if (run.survey !== null && deedsOf(run) !== deedsOf(former))
      runStore.setState({ survey: null });
    if (run.generation === lookedAt || run.setup === null || run.branches.length === 0) return;
    lookedAt = run.generation;
    const isFree =
      !run.isLive && !isLessonOpen(lessonStore.getState()) && inputsOfBranch().length === 0;
    if (isFree && canBeTried() && isWorthAsking(run.setup)) void askForSurvey();
  };
  look(runStore.getState(), runStore.getState());
  return runStore.subscribe(look);
}

/** Processes share a machine or a site, or it is somebody's own cluster, with the IDs that it has there. */
function isWorthAsking({ processes, network }: RunSetup): boolean {
  const isOwn = processes.some(
    ({ files }) => typeof files?.nodesConf === 'object' && 'id' in files.nodesConf,
  );
  return (
    isOwn ||
    network.sites !== undefined ||
    new Set(processes.map(({ host }) => host)).size < processes.length
  );
}
