import { useMemo, type KeyboardEvent } from 'react';
import type { CapturedMessage } from '../../../../model/protocol/Capture.ts';
import { requestOrNotify } from '../../../store/actions.ts';
import { isLessonOpen, lessonStore } from '../../../store/lesson/lesson.ts';
import { causesOf, type Causes } from '../../shared/messages/causes.ts';
import type { Sequence } from './Sequence.ts';
import type { RunSession } from '../../../store/session/session.ts';
import { useSession } from '../../../store/session/context.ts';

export interface MessageSelection {
  readonly message: CapturedMessage | undefined;
  readonly causes: Causes;
  readonly select: (message: CapturedMessage | undefined) => void;
  readonly step: (by: 1 | -1) => void;
  readonly onKeyDown: (event: KeyboardEvent) => void;
}

/** @param trail the IDs of the messages whose causes the user followed, and then the selected one */
export function useMessageSelection(
  sequence: Sequence | null,
  trail: readonly string[],
  setTrail: (trail: readonly string[]) => void,
): MessageSelection {
  const session = useSession();
  return useMemo(() => {
    const shown = sequence?.arrows.map((arrow) => arrow.message) ?? [];
    const at = shown.findIndex(({ id }) => id === trail.at(-1));
    const message = shown[at];
    const causes =
      sequence && message ? causesOf(sequence.capture, message) : { events: [], messages: [] };
    const select = (chosen: CapturedMessage | undefined): void => {
      setTrail(chosen === undefined ? [] : [chosen.id]);
      if (chosen !== undefined) pause(session);
    };
    const first = shown.find(({ group }) => group === 'votes') ?? shown[0];
    const step = (by: number): void => select(message ? (shown[at + by] ?? message) : first);
    const cause = causes.messages.findLast((one) => shown.includes(one));
    const keys: Readonly<Record<string, () => void>> = {
      ArrowDown: () => step(1),
      ArrowUp: () => step(-1),
      Home: () => select(shown[0]),
      End: () => select(shown.at(-1)),
      '[': () => setTrail(cause === undefined ? trail : [...trail, cause.id]),
      ']': () => setTrail(trail.length > 1 ? trail.slice(0, -1) : trail),
      ...(message && { Escape: () => select(undefined) }),
    };
    const onKeyDown = (event: KeyboardEvent): void => {
      const act = keys[event.key];
      if (act === undefined || event.metaKey) return;
      event.preventDefault();
      act();
    };
    return { message, causes, select, step, onKeyDown };
  }, [session, sequence, trail, setTrail]);
}

/** Pauses playback, so that the selected message stays in the diagram. */
function pause(session: RunSession): void {
  const { transport, isLive } = session.state;
  if (transport.playing && !isLive && !isLessonOpen(lessonStore.get(session.workspace)))
    void requestOrNotify(session, 'transport.pause', null);
}
