import { pageClockStore } from './time/rendering.ts';
import type { RunSession } from './session/session.ts';

/**
 * Sends a query about the open run, and repeats it after a pause, but not before the run has changed.
 * A paused run therefore causes no work.
 *
 * @param receive is not called once the polling has stopped. It returns the pause in ms
 * @returns a function that stops the polling
 */
export function pollRun<T>(
  session: RunSession,
  ask: () => Promise<T>,
  receive: (answer: T) => number,
): () => void {
  let isStopped = false;
  let timer: ReturnType<typeof setTimeout> | undefined;
  /** The frame at the time of the last query, or null while a query or its pause is in progress. */
  let askedAt: number | null = null;
  const poll = async (): Promise<void> => {
    const { serial } = session.frames;
    askedAt = null;
    const answer = await ask();
    if (isStopped) return;
    const resume = (): void => {
      askedAt = serial;
      pollIfChanged();
    };
    const pauseMs = receive(answer);
    // Every frame of a video needs the answer for its own time.
    if (pageClockStore.get(session.workspace) === null) timer = setTimeout(resume, pauseMs);
    else resume();
  };
  const pollIfChanged = (): void => {
    if (askedAt !== null && askedAt !== session.frames.serial) void poll();
  };
  // Every change of the run brings a frame, and then a summary.
  const unsubscribe = session.subscribe(pollIfChanged);
  void poll();
  return () => {
    isStopped = true;
    clearTimeout(timer);
    unsubscribe();
  };
}
