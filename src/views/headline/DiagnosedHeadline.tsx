import { useEffect, useRef, type ReactNode } from 'react';
import { formatDuration } from '../../charts/time/formatTime.ts';
import { useT, type T } from '../../i18n/useT.ts';
import type { Diagnosis, RemedyResult } from '../../protocol/Diagnosis.ts';
import { coverSide } from '../../store/layout.ts';
import { nameOf } from '../../store/nodeNames.ts';
import { useRun } from '../../store/run.ts';
import {
  hasOnlyLossyRemedies,
  isLasting,
  recommendedRemedy,
  trialOf,
} from '../../analysis/headline/findings.ts';
import type { Suggestion } from '../../analysis/headline/suggestions.ts';
import { Button } from '../../ui/Button.tsx';
import { Kbd } from '../../ui/Kbd.tsx';
import {
  describeDiagnosis,
  describeProgress,
  describeRemedy,
} from '../../sentences/diagnosis/diagnosisWords.ts';
import { RemedyButton } from '../whatIf/RemedyButton.tsx';
import styles from './HeadlineBar.module.css';
import { HeadlineRow } from './HeadlineRow.tsx';
import { SuggestionButton, useAim } from './SuggestionButton.tsx';
import { formatSuggestion } from '../../sentences/headline/headlineWords.ts';

interface DiagnosedHeadlineProps {
  /**
   * The normal status headline, if it already explains why clients are failing. If null, the
   * diagnosis is shown as the headline instead.
   */
  readonly headline: string | null;
  readonly offers: readonly Suggestion[];
  readonly children?: ReactNode;
}

/**
 * The suggested actions that repair a fault, such as restarting a node. `openSlot` leads the user
 * to the repair of a slot that is stuck in migration.
 */
const REPAIRS: ReadonlySet<Suggestion['action']> = new Set([
  'restart',
  'resume',
  'powerOn',
  'heal',
  'openSlot',
]);

/**
 * Shows why clients are failing, and a remedy that kept all data in a what-if simulation. The
 * obvious repair, such as a restart, is shown next to that remedy, and also while the diagnosis is still
 * running. If a simulation shows that the repair loses writes, its button says so and asks for
 * confirmation.
 */
export function DiagnosedHeadline({ headline, offers, children }: DiagnosedHeadlineProps) {
  const t = useT();
  const diagnosis = useRun((run) => run.diagnosis);
  const repairs = offers.filter(({ action }) => REPAIRS.has(action));
  const lossOf = (offer: Suggestion): RemedyResult | undefined => {
    const trial = diagnosis === null ? undefined : trialOf(offer, diagnosis);
    return trial !== undefined && trial.newlyLost > 0 ? trial : undefined;
  };
  useAim(repairs.filter((offer) => lossOf(offer) === undefined));
  if (diagnosis === null) return null;
  const best = recommendedRemedy(diagnosis);
  const hasRemedy = best !== null && best.remedy.kind !== 'wait';
  const others = repairs.filter((offer) => !hasRemedy || trialOf(offer, diagnosis) !== best);
  const isProven = (offer: Suggestion): boolean =>
    trialOf(offer, diagnosis)?.keepsData ?? diagnosis.isComplete;
  const isObvious = others.length < repairs.length;
  return (
    <HeadlineRow
      text={headline ?? describeDiagnosis(diagnosis, nameOf, t)}
      note={<span>{describeEvidence(diagnosis, t)}</span>}
    >
      {children}
      {hasRemedy && !isObvious && <BestRemedy trial={best} />}
      <Button onClick={() => coverSide('diagnosis')}>{t('diagnosis.why')}</Button>
      {others.map((offer) => {
        const [key, loss] = [`${offer.action}/${offer.node}`, lossOf(offer)];
        return loss === undefined ? (
          <SuggestionButton key={key} offer={offer} isSecondary={hasRemedy || !isProven(offer)} />
        ) : (
          <RemedyButton key={key} trial={loss}>
            {t('diagnosis.andLose', {
              remedy: formatSuggestion(offer, 0, { nameOf }, t),
              count: loss.newlyLost,
            })}
          </RemedyButton>
        );
      })}
      {hasRemedy && isObvious && <BestRemedy trial={best} />}
    </HeadlineRow>
  );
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

/**
 * Warns if the headline's primary suggested action did harm, or did not help, in a what-if
 * simulation.
 */
export function SuggestionWarning({ offers }: { readonly offers: readonly Suggestion[] }) {
  const t = useT();
  const diagnosis = useRun((run) => run.diagnosis);
  const offer = offers.at(-1);
  const trial = offer && diagnosis && trialOf(offer, diagnosis);
  const result = trial && describeCost(trial, t);
  if (!result) return null;
  return (
    <span className={styles.tested} data-lost={trial.newlyLost + trial.atRisk > 0 || undefined}>
      {t('headline.price', { action: formatSuggestion(offer, 0, { nameOf }, t), result })}
    </span>
  );
}

function describeCost({ newlyLost, atRisk, servedAfterUs }: RemedyResult, t: T): string | null {
  if (newlyLost > 0) return t('diagnosis.provenCosts', { count: newlyLost });
  if (servedAfterUs < 0) return t('diagnosis.provenUseless');
  return atRisk > 0 ? t('diagnosis.provenAtRisk', { count: atRisk }) : null;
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
