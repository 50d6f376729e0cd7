/** Runs the resilience check of the open run automatically, so that the headline can warn. */
import type { RunSetup } from '../../../model/protocol/RunSetup.ts';
import { isLessonOpen, lessonStore } from '../lesson/lesson.ts';
import { canRunWhatIfs, requestWhatIfs } from '../link/requestWhatIfs.ts';
import { notify } from '../notices.ts';
import { historyKeyOf, type RunState } from '../run.ts';
import type { RunSession } from '../session/session.ts';

/**
 * Starts the check automatically for deployments that may have a hidden single point of failure, and
 * discards the result after any action.
 *
 * @returns a function that stops watching
 */
export function watchResilience(session: RunSession): () => void {
  let isConsidered = false;
  const onRunChange = (run: RunState, previous: RunState): void => {
    if (run.resilience !== null && historyKeyOf(run) !== historyKeyOf(previous))
      session.setState({ resilience: null });
    if (isConsidered || run.setup === null || run.branches.length === 0) return;
    isConsidered = true;
    const isFree =
      !run.isLive &&
      !isLessonOpen(lessonStore.get(session.workspace)) &&
      session.inputs.length === 0;
    // A large built-in scenario has its own introduction, which a warning would replace.
    const isWanted = canRunWhatIfs(session) || run.setup.scenario === 'custom';
    if (isFree && isWanted && mayHaveSinglePointOfFailure(run.setup))
      void requestResilienceReport(session);
  };
  onRunChange(session.state, session.state);
  return session.subscribe(onRunChange);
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

/**
 * Simulates the failure of each node, machine and site in copies of the open run. The result is
 * valid until the next action.
 */
async function requestResilienceReport(session: RunSession): Promise<void> {
  const historyKey = historyKeyOf(session.state);
  const isCurrent = (): boolean => historyKeyOf(session.state) === historyKey;
  session.setState({ resilience: 'asked' });
  const answer = await requestWhatIfs(session, 'resilience', (report) => {
    if (isCurrent()) session.setState({ resilience: report });
  });
  if (answer.ok || answer.error.code === 'replaced' || !isCurrent()) return;
  session.setState({ resilience: null });
  notify('problem', 'bad', { text: answer.error.text }, answer.error.text);
}
