import { useLesson } from '../../../store/lesson/lesson.ts';
import { useIsWorking } from '../../../store/lesson/working.ts';
import { useLasts } from '../../../ui/useLasts.ts';
import { useRun } from '../../../store/session/context.ts';

/** A shorter wait ends before a label could be read. */
const NOTICEABLE_MS = 300;

/** Whether the learner is waiting for the simulation to find the next step, or to skip to it. */
export function useIsSimulating(): boolean {
  const isWorking = useIsWorking();
  const isPlaying = useLesson(({ state }) => state?.phase === 'moving');
  const isSeeking = useRun(({ transport }) => transport.seeking);
  return useLasts(isWorking && (!isPlaying || isSeeking), NOTICEABLE_MS);
}
