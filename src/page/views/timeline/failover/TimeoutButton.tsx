import { SlidersHorizontal } from 'lucide-react';
import { textEm } from '../../../../model/base/textEm.ts';
import { toggleTimeoutSlider } from '../../../store/timeoutSlider.ts';
import { useT } from '../../shared/language/useT.ts';
import styles from './PhaseLane.module.css';
import type { timeoutOf } from './phaseWords.ts';
import { useSession } from '../../../store/session/context.ts';

export type NamedTimeout = ReturnType<typeof timeoutOf>;

const GAPS_EM = 0.8;
const ICON_EM = 2;

interface TimeoutButtonProps {
  readonly timeout: NamedTimeout;
  /** The room in the detection's bar. The button has the longest wording that fits. */
  readonly freeEm: number;
}

/** Names the timeout and its default in the detection phase, and opens the timeout's slider. */
export function TimeoutButton({ timeout, freeEm }: TimeoutButtonProps) {
  const session = useSession();
  const t = useT();
  if (freeEm < ICON_EM) return null;
  const isDefault = timeout.timeout === timeout.defaultTimeout;
  const whole = t(isDefault ? 'failover.timeoutIsDefault' : 'failover.timeoutOfDefault', timeout);
  const fitting = [whole, t('failover.timeoutShort', timeout)].find(
    (text) => textEm(text) + GAPS_EM <= freeEm,
  );
  return (
    <button
      type="button"
      className={styles.timeout}
      aria-label={whole}
      aria-haspopup="dialog"
      data-tip={t('timeline.changeTimeout')}
      // The timeline would take the focus for its cursor.
      onPointerDown={(event) => event.stopPropagation()}
      onClick={({ currentTarget }) => toggleTimeoutSlider(session, currentTarget)}
    >
      {fitting ?? <SlidersHorizontal size="1.1em" aria-hidden />}
    </button>
  );
}
