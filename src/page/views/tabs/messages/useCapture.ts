import { useEffect, useRef, useState } from 'react';
import type { Capture, CaptureQuery } from '../../../../model/protocol/Capture.ts';
import type { Answer } from '../../../../model/protocol/messages.ts';
import { historyKeyOf } from '../../../store/run.ts';
import { useRun, useSession } from '../../../store/session/context.ts';

/** During playback, a capture is followed by a pause of at least this length. */
const PAUSE_MS_MIN = 500;
/** The pause is also this many times as long as the capture took, to leave time for playback. */
const PAUSE_FACTOR = 5;

export interface CaptureState {
  /** Null until the first capture of this history and period has arrived. */
  readonly answer: Answer<Capture | null> | null;
  readonly isCurrent: boolean;
}

/**
 * Keeps a capture up to date as the run's time changes.
 *
 * @param periodKey identifies the period, whose times may change
 * @param heldId a capture that contains this message is not updated
 */
export function useCapture(query: CaptureQuery, periodKey: string, heldId?: string): CaptureState {
  const session = useSession();
  const subject = `${useRun(historyKeyOf)}/${periodKey}/${query.nodes.join()}`;
  const isPlaying = useRun(({ transport }) => transport.playing);
  const [shown, setShown] = useState({
    subject: '',
    times: '',
    nextMs: 0,
    answer: null as CaptureState['answer'],
  });
  const latest = useRef(query);
  useEffect(() => {
    latest.current = query;
  });
  const isSameSubject = shown.subject === subject;
  const isHeld =
    shown.answer?.ok === true &&
    shown.answer.value?.messages.some(({ id }) => id === heldId) === true;
  const isCurrent = isSameSubject && (isHeld || shown.times === timesOf(query));
  // During playback the times change constantly, which must not cancel the capture in progress.
  const wanted = isCurrent ? null : isPlaying ? 'latest' : timesOf(query);
  const dueMs = isPlaying && isSameSubject ? shown.nextMs : 0;
  useEffect(() => {
    if (wanted === null) return undefined;
    let isWanted = true;
    const load = async (): Promise<void> => {
      const asked = latest.current;
      const startMs = performance.now();
      const answer = await session.ask('messages.capture', asked);
      const endMs = performance.now();
      const nextMs = endMs + Math.max(PAUSE_MS_MIN, PAUSE_FACTOR * (endMs - startMs));
      if (isWanted) setShown({ subject, times: timesOf(asked), nextMs, answer });
    };
    const timer = setTimeout(() => void load(), dueMs - performance.now());
    return () => {
      isWanted = false;
      clearTimeout(timer);
    };
  }, [session, subject, wanted, dueMs]);
  useEffect(() => () => void session.ask('messages.capture', null), [session]);
  return { answer: isSameSubject ? shown.answer : null, isCurrent };
}

function timesOf({ fromUs, toUs }: CaptureQuery): string {
  return `${fromUs}/${toUs}`;
}
