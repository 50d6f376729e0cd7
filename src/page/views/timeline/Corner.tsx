import { formatInteger } from '../../../model/base/formatQuantity.ts';
import { countEarlierLosses } from '../../../analysis/runs/countEarlierLosses.ts';
import { useT } from '../shared/language/useT.ts';
import { useRun } from '../../store/session/context.ts';
import styles from './Timeline.module.css';

/**
 * The notes above the rows' titles. They count the writes that were lost before the latest fault, whose
 * piles the picture leaves out, and the rows that are scrolled out of view.
 */
export function Corner({
  rowsBelow,
  isBrief,
}: {
  readonly rowsBelow: number;
  readonly isBrief: boolean;
}) {
  const t = useT();
  const lost = useRun(({ summary }) =>
    summary?.marks && !isBrief ? countEarlierLosses(summary.marks) : 0,
  );
  const many = formatInteger(lost);
  if (lost === 0 && rowsBelow === 0) return null;
  return (
    <span className={styles.corner}>
      {lost > 0 && (
        <b title={t('timeline.lostEarlierHelp', { many })}>{t('timeline.lostEarlier', { many })}</b>
      )}
      {rowsBelow > 0 && (
        <span aria-hidden>
          {lost > 0 || isBrief ? `↓ ${rowsBelow}` : t('timeline.rowsBelow', { count: rowsBelow })}
        </span>
      )}
    </span>
  );
}
