import { useEffect, useRef } from 'react';
import { requestOrNotify } from '../../store/actions.ts';
import { useRun } from '../../store/run.ts';

/**
 * Pauses the open run while a full-window view hides it, so that it does not slow down that view's
 * simulations and stays where the user left it.
 */
export function usePausedRun(): void {
  const isPlaying = useRun((run) => run.transport.playing);
  const wasStopped = useRef(false);
  useEffect(() => {
    if (!isPlaying) return;
    wasStopped.current = true;
    void requestOrNotify('transport.pause', null);
  }, [isPlaying]);
  useEffect(() => {
    const stopped = wasStopped;
    return () => {
      if (stopped.current) void requestOrNotify('transport.play', null);
    };
  }, []);
}
