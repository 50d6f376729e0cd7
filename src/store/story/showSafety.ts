import { coverSide } from '../layout.ts';
import { canBeTried } from '../link/askForTrials.ts';
import { askForSurvey } from './askForSurvey.ts';

/** Opens the column that answers "is it safe?" for the run as it is now. */
export function showSafety(): void {
  if (!canBeTried(true)) return;
  void askForSurvey();
  coverSide('safety');
}
