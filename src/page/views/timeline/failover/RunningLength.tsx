import { LiveText } from '../../shared/live/LiveText.tsx';
import { formatLength, type PhaseRow } from './phaseRows.ts';
import { useSession } from '../../../store/session/context.ts';

/** The length of an unfinished phase, at the time of the summary that the headline describes. */
export function RunningLength({ startUs, originUs }: Pick<PhaseRow, 'startUs' | 'originUs'>) {
  const session = useSession();
  const read = (): string => {
    const endUs = session.state.summary?.nowUs ?? -1;
    return endUs < startUs ? '–' : formatLength({ startUs, endUs }, originUs);
  };
  return <LiveText everyMs={0} read={read} />;
}
