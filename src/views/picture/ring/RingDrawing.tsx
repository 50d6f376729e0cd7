import { useT } from '../../../i18n/useT.ts';
import styles from './RingDrawing.module.css';
import { RingView } from './RingView.tsx';

const MARKS = ['fine', 'timeout', 'pfail', 'fail', 'share'] as const;

/**
 * The ring drawing of a cluster, with a legend for the marks around each node. It fills its parent,
 * which must have a definite size.
 */
export function RingDrawing() {
  const t = useT();
  return (
    <div className={styles.drawing}>
      <RingView />
      <ul className={styles.key} aria-label={t('stage.key')}>
        {MARKS.map((mark) => (
          <li key={mark}>
            <svg viewBox="0 0 18 8" data-look={mark} aria-hidden>
              <path d="M1 6Q9 1 17 6" />
            </svg>
            {t(`stage.key_${mark}`)}
          </li>
        ))}
      </ul>
    </div>
  );
}
