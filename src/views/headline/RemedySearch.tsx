import {
  hasOnlyLossyRemedies,
  needsRemedy,
  recommendedRemedy,
} from '../../analysis/headline/predictions.ts';
import { formatDuration } from '../../charts/time/formatTime.ts';
import { useT, type T } from '../../i18n/useT.ts';
import type { Diagnosis } from '../../protocol/Diagnosis.ts';
import { useIsDiagnosisCurrent } from '../../store/headline/situation.ts';
import { useRun } from '../../store/run.ts';

/** Says why a problem that needs a remedy has no button for one. */
export function RemedySearch() {
  const t = useT();
  const diagnosis = useRun((run) => run.diagnosis);
  const text = useIsDiagnosisCurrent() && diagnosis !== null ? describeSearch(diagnosis, t) : null;
  return text !== null && <span>{text}</span>;
}

function describeSearch(diagnosis: Diagnosis, t: T): string | null {
  if (!needsRemedy(diagnosis)) return null;
  const best = recommendedRemedy(diagnosis);
  if (best?.remedy.kind === 'wait')
    return t('diagnosis.passes', { length: formatDuration(best.servedAfterUs) });
  if (best !== null) return null;
  if (!diagnosis.isComplete) return t('diagnosis.searching');
  return t(hasOnlyLossyRemedies(diagnosis) ? 'diagnosis.noneKeeps' : 'diagnosis.noneHelps');
}
