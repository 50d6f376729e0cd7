/**
 * Starts the resilience check automatically for deployments that may have a hidden single point of
 * failure, and discards the result after any action.
 */
import type { RunSetup } from '../../protocol/RunSetup.ts';
import { isLessonOpen, lessonStore } from '../lesson/lesson.ts';
import { canRunWhatIfs } from '../link/requestWhatIfs.ts';
import { historyKeyOf, inputsOfBranch, runStore, type RunState } from '../run.ts';
import { requestResilienceReport } from './requestResilienceReport.ts';

/** @returns a function that stops watching */
export function watchSafety(): () => void {
  let checkedAt = -1;
  const look = (run: RunState, previous: RunState): void => {
    if (run.resilience !== null && historyKeyOf(run) !== historyKeyOf(previous))
      runStore.setState({ resilience: null });
    if (run.generation === checkedAt || run.setup === null || run.branches.length === 0) return;
    checkedAt = run.generation;
    const isFree =
      !run.isLive && !isLessonOpen(lessonStore.getState()) && inputsOfBranch().length === 0;
    // A large built-in scenario has its own introduction, which a warning would replace.
    const isWanted = canRunWhatIfs() || run.setup.scenario === 'custom';
    if (isFree && isWanted && mayHaveSinglePointOfFailure(run.setup))
      void requestResilienceReport();
  };
  look(runStore.getState(), runStore.getState());
  return runStore.subscribe(look);
}

/**
 * Whether the deployment may have a hidden single point of failure, because processes share a
 * machine or a site, or because it is an imported real cluster.
 */
function mayHaveSinglePointOfFailure({ processes, network }: RunSetup): boolean {
  const isOwn = processes.some(
    ({ files }) => typeof files?.nodesConf === 'object' && 'id' in files.nodesConf,
  );
  return (
    isOwn ||
    network.sites !== undefined ||
    new Set(processes.map(({ host }) => host)).size < processes.length
  );
}
