import { useEffect } from 'react';
import { useT } from '../shared/language/useT.ts';
import {
  endSlowMotion,
  isReplaying,
  skipToNextMoment,
  useSlowMotion,
  watchForFailovers,
} from '../../store/time/slowMotion.ts';
import { Action } from './Action.ts';
import type { Workspace } from '../../store/session/session.ts';
import { useWorkspace } from '../../store/session/context.ts';
import styles from './HeadlineBar.module.css';

/**
 * A component that renders nothing. While mounted, it switches playback to slow motion when a
 * failover starts, if the user has asked for that.
 */
export function SlowMotionWatch() {
  const workspace = useWorkspace();
  useEffect(() => watchForFailovers(workspace), [workspace]);
  return null;
}

/**
 * While a failover is being played slower or faster than real time, offers to skip ahead or to
 * return to real speed.
 */
export function SlowMotion() {
  const workspace = useWorkspace();
  const t = useT();
  useEffect(() => listenForNext(workspace), [workspace]);
  const isReal = useSlowMotion(isReplaying);
  return (
    <>
      <Action
        rank="main"
        look="strong"
        label={t('headline.next')}
        keys="PageDown"
        onSelect={() => void skipToNextMoment(workspace)}
      />
      {!isReal && (
        <Action
          rank="control"
          label={t('headline.realSpeed')}
          onSelect={() => void endSlowMotion(workspace)}
        />
      )}
      <KeyFramesLeft />
    </>
  );
}

/** With reduced motion, a failover is a series of key frames, which this counts. */
function KeyFramesLeft() {
  const t = useT();
  const count = useSlowMotion(({ keyFrames }) => keyFrames.length);
  return count > 0 && <span className={styles.left}>{t('headline.keyFrames', { count })}</span>;
}

function listenForNext(workspace: Workspace): () => void {
  const onKey = (event: KeyboardEvent): void => {
    if (event.key !== 'PageDown' || event.defaultPrevented) return;
    event.preventDefault();
    void skipToNextMoment(workspace);
  };
  addEventListener('keydown', onKey);
  return () => removeEventListener('keydown', onKey);
}
