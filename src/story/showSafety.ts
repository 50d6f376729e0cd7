import { coverSide } from '../store/layout.ts';
import { askForSurvey } from './askForSurvey.ts';

/** Opens the column that answers "is it safe?" for the run as it is now. */
export function showSafety(): void {
  void askForSurvey();
  coverSide('safety');
}
