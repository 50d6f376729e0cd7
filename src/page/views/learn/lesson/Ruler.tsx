import { useT } from '../../shared/language/useT.ts';
import { isReplaying, useSlowMotion } from '../../../store/time/slowMotion.ts';
import styles from './Ruler.module.css';
import { useIsSimulating } from './useIsSimulating.ts';
import { useRun } from '../../../store/session/context.ts';

/** Says whether the run is paused, or plays slower or faster than real time. */
export function Ruler() {
  const t = useT();
  const speed = useRun(({ transport }) => (transport.playing ? transport.speed : 0));
  const isReplayed = useSlowMotion(isReplaying);
  const key = speedKeyOf(isReplayed ? 1 : speed);
  const stopped = useIsSimulating() ? 'lesson.working' : 'lesson.still';
  return <p className={styles.ruler}>{t(speed > 0 ? key : stopped)}</p>;
}

export function speedKeyOf(speed: number): `lesson.${'real' | 'slow' | 'quick'}` {
  if (Math.abs(speed - 1) < 0.05) return 'lesson.real';
  return speed < 1 ? 'lesson.slow' : 'lesson.quick';
}
