import { useRun } from '../../store/run.ts';
import { formatLength, type PhaseRow } from './phaseRows.ts';

/** The length of an unfinished phase, at the time of the summary that the headline describes. */
export function RunningLength({ startUs, originUs }: Pick<PhaseRow, 'startUs' | 'originUs'>) {
  return useRun(({ summary }) => {
    const endUs = summary?.nowUs ?? -1;
    return endUs < startUs ? '–' : formatLength({ startUs, endUs }, originUs);
  });
}
