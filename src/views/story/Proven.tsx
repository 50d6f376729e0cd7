import { useEffect, useRef, type ReactNode } from 'react';
import { useT, type T } from '../../i18n/useT.ts';
import type { Diagnosis, Trial } from '../../protocol/Diagnosis.ts';
import { coverSide } from '../../store/layout.ts';
import { nameOf } from '../../store/nodeNames.ts';
import { useRun } from '../../store/run.ts';
import { isLasting, trialOf } from '../../analysis/story/findings.ts';
import type { Offer } from '../../analysis/story/offers.ts';
import { Button } from '../../ui/Button.tsx';
import { Kbd } from '../../ui/Kbd.tsx';
import { sayDiagnosis, sayProgress, sayRemedy } from '../diagnosisWords.ts';
import { RemedyButton } from '../RemedyButton.tsx';
import styles from './StoryLine.module.css';

interface ProvenProps {
  /** The story's own sentence, where that says why; null = that of the trials. */
  readonly told: string | null;
  readonly children: ReactNode;
}

/** Why clients suffer, and the one thing to do about it that was tried. */
export function Proven({ told, children }: ProvenProps) {
  const t = useT();
  const diagnosis = useRun((run) => run.diagnosis);
  if (diagnosis === null) return null;
  const [best] = diagnosis.trials;
  const isCure = diagnosis.isComplete && best?.helps === true && best.remedy.kind !== 'wait';
  return (
    <>
      <p className={styles.text} aria-live="polite" data-long>
        {told ?? sayDiagnosis(diagnosis, nameOf, t)}
      </p>
      {children}
      {isCure && <Cure trial={best} />}
      <span className={styles.proof}>{sayProof(diagnosis, t)}</span>
      <Why />
    </>
  );
}

function Cure({ trial }: { readonly trial: Trial }) {
  const t = useT();
  const button = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    // Enter belongs to whatever has the focus, if anything has.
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
  const remedy = sayRemedy(trial.remedy, nameOf, t);
  return (
    <RemedyButton ref={button} className={styles.offer} look="strong" trial={trial}>
      {trial.costs > 0 ? t('proof.andLose', { remedy, count: trial.costs }) : remedy}
      <Kbd keys="↵" />
    </RemedyButton>
  );
}

function Why() {
  const t = useT();
  return (
    <Button className={styles.offer} onClick={() => coverSide('proof')}>
      {t('proof.why')}
    </Button>
  );
}

/** Behind the story's own offers: what came of the last of them in a copy, and the way to a harm's cause. */
export function Aside({ offers }: { readonly offers: readonly Offer[] }) {
  const t = useT();
  const diagnosis = useRun((run) => run.diagnosis);
  if (diagnosis === null) return null;
  const last = offers.at(-1);
  const trial = last && trialOf(last, diagnosis);
  // Lost writes have a button of their own.
  const isExplained = isLasting(diagnosis) && diagnosis.cause !== null && offers[0]?.deed !== 'why';
  return (
    <>
      {trial !== undefined && (
        <span className={styles.proof} data-lost={trial.costs + trial.atRisk > 0 || undefined}>
          {sayPrice(trial, t)}
        </span>
      )}
      {isExplained && <Why />}
    </>
  );
}

function sayPrice({ costs, atRisk, servedAfterUs }: Trial, t: T): string {
  if (costs > 0) return t('proof.provenCosts', { count: costs });
  if (servedAfterUs < 0) return t('proof.provenUseless');
  return atRisk > 0 ? t('proof.provenAtRisk', { count: atRisk }) : t('proof.provenFree');
}

function sayProof({ isComplete, trials, toTry, harm }: Diagnosis, t: T): string {
  if (!isComplete) return sayProgress(trials.length, toTry, t);
  const [best] = trials;
  if (best?.helps !== true) return t('proof.nothingHelps');
  const seconds = best.servedAfterUs / 1_000_000;
  if (best.remedy.kind === 'wait') return t('proof.passes', { seconds });
  if (harm?.kind !== 'unserved') return t('proof.provenKeeps');
  return seconds === 0 ? t('proof.provenAtOnce') : t('proof.provenAfter', { seconds });
}
