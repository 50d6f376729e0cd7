import { coverSide } from '../layout.ts';
import { canBeTried } from '../link/askForTrials.ts';
import { askForSurvey } from './askForSurvey.ts';

/** Opens the safety panel, which analyses the current state of the run. */
export function showSafety(): void {
  if (!canBeTried(true)) return;
  void askForSurvey();
  coverSide('safety');
}
