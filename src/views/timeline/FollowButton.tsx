import { ChevronsRight } from 'lucide-react';
import { useT } from '../../i18n/useT.ts';
import { useRun } from '../../store/run.ts';
import { resumeFromNow, isPast } from '../../store/time/toNow.ts';
import { Button } from '../../ui/Button.tsx';
import { setFollowing, useCamera } from './camera.ts';
import styles from './FollowButton.module.css';

/**
 * A button that is highlighted while the timeline follows the latest time. Pressing it jumps to the
 * latest time and resumes playback; pressing it again stops following.
 */
export function FollowButton() {
  const t = useT();
  const isFollowing = useCamera((camera) => camera.isFollowing);
  const isBack = useRun(isPast);
  const isLit = isFollowing && !isBack;
  return (
    <Button
      look="quiet"
      className={styles.follow}
      aria-pressed={isLit}
      aria-label={t('timeline.follow')}
      title={t('timeline.followWhy')}
      onClick={() => (isLit ? setFollowing(false) : followNow())}
    >
      <ChevronsRight size={14} aria-hidden />
      <span className={styles.word}>{t('timeline.follow')}</span>
    </Button>
  );
}

export function followNow(): void {
  setFollowing(true);
  void resumeFromNow();
}
