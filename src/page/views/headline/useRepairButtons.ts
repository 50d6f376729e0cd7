import type { Headline } from '../../../analysis/runs/headline/headline.ts';
import {
  repairButtons,
  isPremature,
  type Repair,
  type RepairButton,
} from '../../../analysis/runs/headline/repairs.ts';
import { useT } from '../shared/language/useT.ts';
import { describeRemedy } from '../../../text/sentences/diagnosis/diagnosisWords.ts';
import { formatSuggestion } from '../../../text/sentences/headline/headlineWords.ts';
import { recoverySearchStore } from '../../store/headline/recoverySearch.ts';
import { canRunWhatIfs } from '../../store/link/requestWhatIfs.ts';
import { situationNow, useIsDiagnosisCurrent } from '../../store/headline/situation.ts';
import { isLessonOpen, useLesson } from '../../store/lesson/lesson.ts';
import { useRun, useScopedStore, useSession } from '../../store/session/context.ts';
import { namesOf } from '../../store/nodeNames.ts';

export interface RepairsProps {
  readonly headline: Pick<Headline, 'offers' | 'hazards' | 'versionWarnings'>;
  /** A repair of a mass failure, which replaces the headline's own. */
  readonly mass?: { readonly repair: Repair; readonly label: string };
}

export interface LabelledButton extends RepairButton {
  readonly label: string;
  /** Whether the action can lose data, and is not offered until the alternatives have been tested. */
  readonly isWithheld: boolean;
}

/** Returns the open run's repair buttons. A lesson has none, because it names its own actions. */
export function useRepairButtons({ headline, mass }: RepairsProps): readonly LabelledButton[] {
  const session = useSession();
  const t = useT();
  const diagnosis = useRun((run) => run.diagnosis);
  // This hook renders the buttons again when their predictions stop applying.
  useIsDiagnosisCurrent();
  // A bridge's run can be diagnosed only at its present time.
  const isPast = useRun(({ isLive, transport }) => isLive && !transport.playing);
  const hasFailed = useScopedStore(recoverySearchStore, (search) => search.hasFailed);
  const canTest = canRunWhatIfs(session) && !isPast && !hasFailed;
  const situation = situationNow(session, session.state);
  if (useLesson(isLessonOpen) || situation === null) return [];
  const labelOf = ({ does }: RepairButton): string =>
    'remedy' in does
      ? describeRemedy(does.remedy, namesOf(session), t)
      : mass && does.nodes.length > 1
        ? mass.label
        : formatSuggestion(
            { action: does.action, node: does.nodes[0] ?? -1 },
            0,
            { nameOf: namesOf(session) },
            t,
          );
  return repairButtons(headline, situation, diagnosis, mass && [mass.repair]).map((button) => ({
    ...button,
    label: labelOf(button),
    isWithheld: canTest && isPremature(button, situation, diagnosis),
  }));
}
