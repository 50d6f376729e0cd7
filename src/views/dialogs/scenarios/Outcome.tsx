import { formatInteger } from '../../../charts/formatQuantity.ts';
import type { MiniatureOutcome } from '../../../protocol/Miniature.ts';
import { formatDuration } from '../../../charts/time/formatTime.ts';
import { useT } from '../../../i18n/useT.ts';
import styles from './StartSheet.module.css';

interface OutcomeProps {
  readonly outcome: MiniatureOutcome;
  readonly errors?: readonly string[];
}

/** Briefly describes the worst outcome of a run. */
export function Outcome({ outcome, errors = [] }: OutcomeProps) {
  const t = useT();
  const {
    lost,
    atRisk = 0,
    letter,
    outageUs,
    isFailing,
    promotions,
    fullCopies,
    slotsMoved,
  } = outcome;
  const counted = (count: number) => ({ count, many: formatInteger(count) });
  const unsafe = [
    ...(lost > 0 ? [t('start.lost', counted(lost))] : []),
    ...(atRisk > 0 ? [t('start.atRisk', counted(atRisk))] : []),
  ];
  if (unsafe.length > 0) return <b className={styles.lost}>{unsafe.join(' · ')}</b>;
  if (isFailing) return <b className={styles.failing}>{t('start.stillFailing', { letter })}</b>;
  // Report repeated full syncs in preference to an outage, because they are more informative than a
  // brief outage.
  if (fullCopies > COPIES_TYPICAL_MAX) return t('start.fullCopies', counted(fullCopies));
  if (outageUs > 0) return t('start.outage', { time: formatDuration(outageUs), letter });
  if (slotsMoved > 0) return t('start.slotsMoved', counted(slotsMoved));
  if (promotions > 0) return t('start.promoted');
  if (fullCopies > 0) return t('start.fullCopies', counted(fullCopies));
  return errors.length > 0 ? errors.join(', ') : t('start.unnoticed');
}

const COPIES_TYPICAL_MAX = 6;
