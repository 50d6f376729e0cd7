/**
 * Simulates the failure of each node, machine and site in copies of the open run. The result is
 * valid until the next action.
 */
import { askForTrials } from '../link/askForTrials.ts';
import { notify } from '../notices.ts';
import { deedsOf, runStore } from '../run.ts';

export async function askForSurvey(): Promise<void> {
  const deeds = deedsOf(runStore.getState());
  const isCurrent = (): boolean => deedsOf(runStore.getState()) === deeds;
  runStore.setState({ survey: 'asked' });
  const answer = await askForTrials('survey', (survey) => {
    if (isCurrent()) runStore.setState({ survey });
  });
  if (answer.ok || answer.error.code === 'replaced' || !isCurrent()) return;
  runStore.setState({ survey: null });
  notify('problem', 'bad', { text: answer.error.text }, answer.error.text);
}
