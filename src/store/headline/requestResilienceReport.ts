/**
 * Simulates the failure of each node, machine and site in copies of the open run. The result is
 * valid until the next action.
 */
import { requestWhatIfs } from '../link/requestWhatIfs.ts';
import { notify } from '../notices.ts';
import { historyKeyOf, runStore } from '../run.ts';

export async function requestResilienceReport(): Promise<void> {
  const historyKey = historyKeyOf(runStore.getState());
  const isCurrent = (): boolean => historyKeyOf(runStore.getState()) === historyKey;
  runStore.setState({ resilience: 'asked' });
  const answer = await requestWhatIfs('resilience', (report) => {
    if (isCurrent()) runStore.setState({ resilience: report });
  });
  if (answer.ok || answer.error.code === 'replaced' || !isCurrent()) return;
  runStore.setState({ resilience: null });
  notify('problem', 'bad', { text: answer.error.text }, answer.error.text);
}
