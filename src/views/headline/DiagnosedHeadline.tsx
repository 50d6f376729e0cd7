import { formatDuration } from '../../charts/time/formatTime.ts';
import type { ReactNode } from 'react';
import { useT, type T } from '../../i18n/useT.ts';
import type { Diagnosis } from '../../protocol/Diagnosis.ts';
import { coverSide } from '../../store/layout.ts';
import { nameOf } from '../../store/nodeNames.ts';
import { useRun } from '../../store/run.ts';
import {
  hasOnlyLossyRemedies,
  isHeadlineFromDiagnosis,
  isLasting,
  recommendedRemedy,
} from '../../analysis/headline/findings.ts';
import type { Headline } from '../../analysis/headline/headline.ts';
import { Button } from '../../ui/Button.tsx';
import { describeProgress, diagnosisStory } from '../../sentences/diagnosis/diagnosisWords.ts';
import { HeadlineRow, type HeadlineText } from './HeadlineRow.tsx';
import { headlineText } from './headlineText.ts';
import { Repairs } from './Repairs.tsx';
import { SuggestionButton } from './SuggestionButton.tsx';

interface DiagnosedHeadlineProps {
  readonly headline: Headline;
  /** The text to show instead of the headline's own, or of the diagnosis. */
  readonly words?: HeadlineText;
  readonly children?: ReactNode;
}

/** Shows why clients are failing, and the remedies that were tested in what-if simulations. */
export function DiagnosedHeadline({ headline, words, children }: DiagnosedHeadlineProps) {
  const t = useT();
  const diagnosis = useRun((run) => run.diagnosis);
  if (diagnosis === null) return null;
  const story = isHeadlineFromDiagnosis(diagnosis, headline.code)
    ? diagnosisStory(diagnosis, headline, nameOf, t)
    : undefined;
  const toSlot = headline.offers.find(({ action }) => action === 'openSlot');
  return (
    <HeadlineRow
      {...(words ?? headlineText(t, story))}
      note={<span>{describeEvidence(diagnosis, t)}</span>}
    >
      {children}
      <Button onClick={() => coverSide('diagnosis')}>{t('diagnosis.why')}</Button>
      {toSlot && <SuggestionButton offer={toSlot} isSecondary />}
      <Repairs headline={headline} />
    </HeadlineRow>
  );
}

/**
 * A link to the diagnosis of a persistent client problem. It is hidden if writes were lost, because
 * the status line then has its own link.
 */
export function Why() {
  const t = useT();
  const isExplained = useRun(
    ({ diagnosis, summary }) =>
      isLasting(diagnosis) && diagnosis?.cause !== null && summary?.ledger.lost === 0,
  );
  return (
    isExplained && <Button onClick={() => coverSide('diagnosis')}>{t('diagnosis.why')}</Button>
  );
}

function describeEvidence(diagnosis: Diagnosis, t: T): string {
  const { isComplete, trials, toTry, symptom } = diagnosis;
  if (!isComplete) return describeProgress(trials.length, toTry, t);
  const best = recommendedRemedy(diagnosis);
  if (best === null)
    return t(hasOnlyLossyRemedies(diagnosis) ? 'diagnosis.onlyLossy' : 'diagnosis.nothingHelps');
  const length = formatDuration(best.servedAfterUs);
  if (best.remedy.kind === 'wait') return t('diagnosis.passes', { length });
  if (symptom?.kind !== 'unserved') return t('diagnosis.provenKeeps');
  return best.servedAfterUs === 0
    ? t('diagnosis.provenAtOnce')
    : t('diagnosis.provenAfter', { length });
}
