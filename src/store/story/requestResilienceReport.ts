/**
 * Simulates the failure of each node, machine and site in copies of the open run. The result is
 * valid until the next action.
 */
import { requestWhatIfs } from '../link/requestWhatIfs.ts';
import { notify } from '../notices.ts';
import { historyKeyOf, runStore } from '../run.ts';

export async function requestResilienceReport(): Promise<void> {
  const deeds = historyKeyOf(runStore.getState());
  const isCurrent = (): boolean => historyKeyOf(runStore.getState()) === deeds;
  runStore.setState({ survey: 'asked' });
  const answer = await requestWhatIfs('survey', (survey) => {
    if (isCurrent()) runStore.setState({ survey });
  });
  if (answer.ok || answer.error.code === 'replaced' || !isCurrent()) return;
  runStore.setState({ survey: null });
  notify('problem', 'bad', { text: answer.error.text }, answer.error.text);
}
