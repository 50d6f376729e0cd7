import { useEffect, useRef } from 'react';
import { requestOrNotify } from '../../../store/actions.ts';
import type { RunSession } from '../../../store/session/session.ts';
import { useRun, useSession } from '../../../store/session/context.ts';

/**
 * Pauses the open run while a full-window view hides it, so that it does not slow down that view's
 * simulations and stays where the user left it. The run resumes afterwards, unless another run has
 * replaced it.
 */
export function usePausedRun(): void {
  const session = useSession();
  const isPlaying = useRun((run) => run.transport.playing);
  const wasPaused = useRef<RunSession | null>(null);
  useEffect(() => {
    if (!isPlaying) return;
    wasPaused.current = session;
    void requestOrNotify(session, 'transport.pause', null);
  }, [session, isPlaying]);
  useEffect(() => {
    const paused = wasPaused;
    return () => {
      if (paused.current === session) void requestOrNotify(session, 'transport.play', null);
    };
  }, [session]);
}
