import {
  drawbackOf,
  needsRemedy,
  recommendedRemedy,
} from '../../../analysis/runs/headline/predictions.ts';
import { useT, type T } from '../shared/language/useT.ts';
import type { Diagnosis } from '../../../model/protocol/Diagnosis.ts';
import { describePassing } from '../../../text/sentences/diagnosis/effectWords.ts';
import { recoverySearchStore } from '../../store/headline/recoverySearch.ts';
import { useIsDiagnosisCurrent } from '../../store/headline/situation.ts';
import { useRun, useScopedStore } from '../../store/session/context.ts';

/** Says why a problem that needs a remedy has no button for one. */
export function RemedySearch() {
  const t = useT();
  const diagnosis = useRun((run) => run.diagnosis);
  // The button that waits for the search already says so.
  const isAwaited = useScopedStore(recoverySearchStore, (search) => search.isAwaited);
  const text =
    useIsDiagnosisCurrent() && diagnosis !== null && !isAwaited
      ? describeSearch(diagnosis, t)
      : null;
  return text !== null && <span>{text}</span>;
}

function describeSearch(diagnosis: Diagnosis, t: T): string | null {
  if (!needsRemedy(diagnosis)) return null;
  const best = recommendedRemedy(diagnosis);
  if (best?.remedy.kind === 'wait') return describePassing(best.servedAfterUs, t);
  if (best !== null) return null;
  if (!diagnosis.isComplete) return t('diagnosis.searching');
  const drawback = drawbackOf(diagnosis);
  return t(drawback === null ? 'diagnosis.noneHelps' : `diagnosis.none_${drawback}`);
}
