import {
  hasOnlyLossyRemedies,
  needsRemedy,
  recommendedRemedy,
} from '../../analysis/headline/findings.ts';
import { isHarmful } from '../../analysis/headline/predictions.ts';
import { formatClock, formatDuration } from '../../charts/time/formatTime.ts';
import { useT, type T } from '../../i18n/useT.ts';
import type { Diagnosis } from '../../protocol/Diagnosis.ts';
import { describeBriefly } from '../../sentences/diagnosis/effectWords.ts';
import { useIsDiagnosisCurrent } from '../../store/headline/situation.ts';
import { canRunWhatIfs } from '../../store/link/requestWhatIfs.ts';
import { useRun } from '../../store/run.ts';
import { useRepairButtons, type LabelledButton, type RepairsProps } from './useRepairButtons.ts';

/** A longer label is not repeated in the button's prediction. */
const NAME_LENGTH_MAX = 22;

/**
 * The prediction of each repair button, and the state of the search for a remedy. The most
 * important one is first, because the bar hides those that do not fit.
 */
export function Predictions(props: RepairsProps) {
  const t = useT();
  const diagnosis = useRun((run) => run.diagnosis);
  const isCurrent = useIsDiagnosisCurrent();
  const isFinal = !useRun(canRunWhatIfs) || (isCurrent && diagnosis?.isComplete === true);
  const buttons = useRepairButtons(props).toSorted((a, b) => rankOf(a) - rankOf(b));
  const firstTested = buttons.find(({ prediction }) => prediction !== null);
  const describe = (button: LabelledButton): string => {
    const { label, prediction, isRecommended, does } = button;
    const isNamed = 'action' in does || label.length <= NAME_LENGTH_MAX;
    const action = isNamed
      ? label
      : t(`diagnosis.${isRecommended ? 'recommended' : 'otherRemedy'}`);
    if (prediction === null)
      return t(`diagnosis.${isFinal ? 'notTested' : 'notYetTested'}`, { action });
    return t(button === firstTested ? 'diagnosis.predictedAt' : 'diagnosis.predicted', {
      action,
      effect: describeBriefly(prediction, t),
      at: formatClock(diagnosis?.atUs ?? 0, 100_000),
    });
  };
  const search = diagnosis !== null && isCurrent ? describeSearch(diagnosis, t) : null;
  return (
    <>
      {buttons.map((button) => (
        <span
          key={button.predictionId}
          id={button.predictionId}
          data-harmful={rankOf(button) === 0 || undefined}
        >
          {describe(button)}
        </span>
      ))}
      {search !== null && <span>{search}</span>}
    </>
  );
}

/** A warning comes first, and then an action that has not been tested. */
function rankOf({ prediction }: LabelledButton): number {
  if (prediction === null) return 1;
  return isHarmful(prediction.effect) ? 0 : 2;
}

/** Says why a problem that needs a remedy has no button for one. */
function describeSearch(diagnosis: Diagnosis, t: T): string | null {
  if (!needsRemedy(diagnosis)) return null;
  const best = recommendedRemedy(diagnosis);
  if (best?.remedy.kind === 'wait')
    return t('diagnosis.passes', { length: formatDuration(best.servedAfterUs) });
  if (best !== null) return null;
  if (!diagnosis.isComplete) return t('diagnosis.searching');
  return t(hasOnlyLossyRemedies(diagnosis) ? 'diagnosis.noneKeeps' : 'diagnosis.noneHelps');
}
