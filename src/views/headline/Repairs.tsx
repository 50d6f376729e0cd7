/** The headline's buttons that undo a fault or apply a remedy. Each appears once it has been tested. */
import { useEffect, useRef } from 'react';
import { isRepair, testedOffers } from '../../analysis/headline/findings.ts';
import type { Headline } from '../../analysis/headline/headline.ts';
import type { Suggestion } from '../../analysis/headline/suggestions.ts';
import { useT, type T } from '../../i18n/useT.ts';
import type { RemedyResult } from '../../protocol/Diagnosis.ts';
import { describeRemedy } from '../../sentences/diagnosis/diagnosisWords.ts';
import { formatSuggestion } from '../../sentences/headline/headlineWords.ts';
import { describeVersionFix } from '../../sentences/headline/versionWords.ts';
import { setHealOffered } from '../../store/headline/healOffer.ts';
import { isLessonOpen, useLesson } from '../../store/lesson/lesson.ts';
import { canRunWhatIfs } from '../../store/link/requestWhatIfs.ts';
import { nameOf } from '../../store/nodeNames.ts';
import { useRun } from '../../store/run.ts';
import { Kbd } from '../../ui/Kbd.tsx';
import { RemedyButton } from '../whatIf/RemedyButton.tsx';
import styles from './HeadlineBar.module.css';
import { SuggestionButton, useAim } from './SuggestionButton.tsx';

interface RepairsProps {
  readonly headline: Pick<Headline, 'offers' | 'hazards' | 'versionWarnings'>;
}

/**
 * Shows the tested repairs, and last the recommended remedy. A repair that did harm has its cost in
 * its label and asks for confirmation. If the run is too large for what-if simulations, the label
 * says that the repair is not tested.
 */
export function Repairs({ headline }: RepairsProps) {
  const t = useT();
  const diagnosis = useRun((run) => run.diagnosis);
  const { best, repairs } = testedOffers(headline, diagnosis);
  const untested = useRun(canRunWhatIfs) ? [] : headline.offers.filter(isRepair);
  useAim(repairs.flatMap(({ offer, trial }) => (offer !== null && trial.keepsData ? offer : [])));
  const trials = [best, ...repairs.map(({ trial }) => trial)];
  const hasHeal = trials.some((trial) => trial?.remedy.kind === 'healLinks');
  useEffect(() => {
    setHealOffered(hasHeal);
    return () => setHealOffered(false);
  }, [hasHeal]);
  return (
    <>
      {untested.map((offer) => (
        <SuggestionButton key={keyOf(offer)} offer={offer} isSecondary isUntested />
      ))}
      {repairs.map(({ offer, trial }) =>
        offer !== null && trial.keepsData ? (
          <SuggestionButton
            key={keyOf(offer)}
            offer={offer}
            isSecondary={best !== null || describeDrawback(trial, t) !== null}
          />
        ) : (
          <RemedyButton key={keyOf(offer)} trial={trial}>
            {withCost(labelOf(offer, trial, t), trial, t)}
          </RemedyButton>
        ),
      )}
      {best !== null && <BestRemedy trial={best} />}
    </>
  );
}

function keyOf(offer: Suggestion | null): string {
  return `${offer?.action}/${offer?.node}`;
}

function labelOf(offer: Suggestion | null, { remedy }: RemedyResult, t: T): string {
  return offer === null
    ? describeRemedy(remedy, nameOf, t)
    : formatSuggestion(offer, 0, { nameOf }, t);
}

/** Adds to a remedy's label the harm that it did in its what-if simulation, if any. */
export function withCost(remedy: string, trial: RemedyResult, t: T): string {
  if (trial.keepsData) return remedy;
  if (trial.newlyLost > 0) return t('diagnosis.andLose', { remedy, count: trial.newlyLost });
  if (trial.addsMaster === true) return t('diagnosis.andSplit', { remedy });
  return t(trial.keysLost > 0 ? 'diagnosis.andDestroy' : 'diagnosis.andRisk', { remedy });
}

function BestRemedy({ trial }: { readonly trial: RemedyResult }) {
  const t = useT();
  const button = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    // Enter applies the remedy, unless another control has the focus.
    const onKeyDown = (event: KeyboardEvent): void => {
      const isOurs =
        event.target === document.body || event.target === button.current?.closest('section');
      if (event.key !== 'Enter' || event.repeat || !isOurs) return;
      event.preventDefault();
      button.current?.click();
    };
    addEventListener('keydown', onKeyDown);
    return () => removeEventListener('keydown', onKeyDown);
  }, []);
  return (
    <RemedyButton ref={button} look="strong" trial={trial}>
      {describeRemedy(trial.remedy, nameOf, t)}
      <Kbd keys="↵" />
    </RemedyButton>
  );
}

/**
 * Says that a repair is waiting for its test, or that it did no harm but was not enough. If a version
 * warning has no tested remedy, it gives that warning's advice.
 */
export function RepairNote({ headline }: RepairsProps) {
  const t = useT();
  const diagnosis = useRun((run) => run.diagnosis);
  const isInLesson = useLesson(isLessonOpen);
  const willBeTested = useRun(canRunWhatIfs) && !isInLesson;
  const { best, repairs, pending } = testedOffers(headline, diagnosis);
  const [warning] = headline.versionWarnings;
  if (warning !== undefined && best === null && !isInLesson)
    return <span>{describeVersionFix(warning, { nameOf }, t)}</span>;
  const [last, waiting] = [repairs.at(-1), pending.at(-1)];
  if (waiting !== undefined && willBeTested) {
    const action = formatSuggestion(waiting, 0, { nameOf }, t);
    return <span data-pending>{t('headline.awaitingTest', { action })}</span>;
  }
  const result = last?.trial.keepsData === true ? describeDrawback(last.trial, t) : null;
  if (last === undefined || result === null) return null;
  return (
    <span className={styles.tested} data-lost={last.trial.atRisk > 0 || undefined}>
      {t('headline.price', { action: labelOf(last.offer, last.trial, t), result })}
    </span>
  );
}

function describeDrawback({ atRisk, servedAfterUs }: RemedyResult, t: T): string | null {
  if (servedAfterUs < 0) return t('diagnosis.provenUseless');
  return atRisk > 0 ? t('diagnosis.provenAtRisk', { count: atRisk }) : null;
}
