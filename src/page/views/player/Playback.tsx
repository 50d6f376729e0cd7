import { Pause, Play, SkipBack, SkipForward } from 'lucide-react';
import { isBreaking } from '../../../analysis/runs/headline/faultKindIn.ts';
import { togglePlaying } from '../../store/actions.ts';
import { useLesson } from '../../store/lesson/lesson.ts';
import { pickInputs } from '../../store/pickInputs.ts';
import { momentsStore } from '../../store/time/moments.ts';
import { offersMoments } from '../../store/time/offersMoments.ts';
import { stepMomentOrNotify } from '../../store/time/stepMoments.ts';
import { isPast } from '../../store/time/toNow.ts';
import { Button } from '../../ui/Button.tsx';
import { IconButton } from '../../ui/IconButton.tsx';
import { Tip } from '../../ui/Tip.tsx';
import { useT } from '../shared/language/useT.ts';
import { Clock } from './Clock.tsx';
import styles from './Player.module.css';
import { SpeedMenu } from './SpeedMenu.tsx';
import { useRun, useScopedStore, useSession } from '../../store/session/context.ts';

const faultsAmong = pickInputs(isBreaking);

/** Play, the clock, the speed, and the steps between moments. */
export function Playback() {
  return (
    <div className={styles.playback}>
      <PlayButton />
      <Clock />
      <SpeedMenu />
      <MomentButtons />
    </div>
  );
}

function PlayButton() {
  const session = useSession();
  const t = useT();
  const isPlaying = useRun((run) => run.transport.playing);
  const isAtLiveEnd = useRun((run) => run.isLive && !isPast(run));
  const label = t(isPlaying ? 'topbar.pause' : 'topbar.play');
  const Icon = isPlaying ? Pause : Play;
  return (
    <Tip text={isAtLiveEnd ? `${label}: ${t('live.noPace')}` : label} keys="Space">
      <Button
        look="strong"
        className={styles.play}
        aria-label={label}
        aria-disabled={isAtLiveEnd || undefined}
        onClick={isAtLiveEnd ? undefined : () => togglePlaying(session)}
      >
        <Icon size="1.15em" fill="currentColor" strokeWidth={1} aria-hidden />
      </Button>
    </Tip>
  );
}

/** The buttons appear once the run has a fault, even one that a link has only scheduled, or a failover. */
function MomentButtons() {
  const session = useSession();
  const t = useT();
  const isOffered = useLesson((open) => offersMoments(session, open));
  const hasFault = useRun(() => faultsAmong(session.inputs).length > 0);
  const hasMoments = useScopedStore(momentsStore, ({ moments }) =>
    moments.some(({ kind }) => !/start|command|change/.test(kind)),
  );
  if (!isOffered || !(hasFault || hasMoments)) return null;
  return (
    <span className={styles.steps}>
      <IconButton
        icon={<SkipBack size="1.15em" />}
        label={t('topbar.previousMoment')}
        onClick={() => void stepMomentOrNotify(session, true)}
      />
      <IconButton
        icon={<SkipForward size="1.15em" />}
        label={t('topbar.nextMoment')}
        onClick={() => void stepMomentOrNotify(session, false)}
      />
    </span>
  );
}
