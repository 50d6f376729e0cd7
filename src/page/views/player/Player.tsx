import { ChevronDown, ChevronUp } from 'lucide-react';
import { layoutOf, useLesson } from '../../store/lesson/lesson.ts';
import { timeoutSliderStore } from '../../store/timeoutSlider.ts';
import { Button } from '../../ui/Button.tsx';
import { onDemandComponent } from '../../ui/lazy.tsx';
import { Tip } from '../../ui/Tip.tsx';
import { RunStatus } from '../headline/RunStatus.tsx';
import { useT } from '../shared/language/useT.ts';
import { Timeline } from '../timeline/panel.tsx';
import type { TimelineLook } from '../timeline/readTimeline.ts';
import { Playback } from './Playback.tsx';
import { useScopedStore } from '../../store/session/context.ts';
import styles from './Player.module.css';

const TimeoutPopover = onDemandComponent(() =>
  import('./TimeoutPopover.tsx').then((part) => part.TimeoutPopover),
);

const TOGGLE_ID = 'timeline-toggle';

interface PlayerProps {
  readonly look: Exclude<TimelineLook, 'lesson'>;
  /** Whether the timeline's details are open, in the player or elsewhere. */
  readonly isExpanded?: boolean;
  /** Opens or closes the details. Without it, the player has no button for them. */
  readonly onToggle?: (() => void) | undefined;
}

/** The timeline, with the playback controls at its left and the status of the writes at its right. */
export function Player({ look, isExpanded = look === 'full', onToggle }: PlayerProps) {
  const t = useT();
  const isTimeoutOpen = useScopedStore(timeoutSliderStore, ({ isOpen }) => isOpen);
  // A challenge has its own verdict, which the status could give away.
  const hasStatus = useLesson(layoutOf) !== 'challenge';
  const label = t(isExpanded ? 'timeline.collapse' : 'timeline.expand');
  const Chevron = isExpanded ? ChevronDown : ChevronUp;
  const toggle = (): void => {
    onToggle?.();
    // A layout may mount the expanded player in another place.
    requestAnimationFrame(() => document.getElementById(TOGGLE_ID)?.focus());
  };
  return (
    <section className={styles.player} aria-label={t('topbar.player')} data-testid="player">
      <div className={styles.parts} data-player={look} data-expanded={isExpanded || undefined}>
        <Playback />
        <div className={styles.timeline}>
          {(look === 'full' || !isExpanded) && <Timeline look={look} />}
          {isTimeoutOpen && <TimeoutPopover />}
        </div>
        <div className={styles.status}>{hasStatus && <RunStatus hasTotal={look === 'full'} />}</div>
        {onToggle && (
          <Tip text={label}>
            <Button
              id={TOGGLE_ID}
              look="quiet"
              className={styles.toggle}
              aria-label={label}
              onClick={toggle}
            >
              <Chevron size="1.3em" aria-hidden />
            </Button>
          </Tip>
        )}
      </div>
    </section>
  );
}
