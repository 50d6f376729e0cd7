/** What is selected in the open run's mesh. Its nodes and links use the page's selection, and a message replaces that. */
import type { Capture, CapturedMessage } from '../../../../model/protocol/Capture.ts';
import { requestOrNotify } from '../../../store/actions.ts';
import { historyKeyOf } from '../../../store/run.ts';
import { selectionStore, selectLink, selectNode } from '../../../store/selection.ts';
import type { MeshHandlers } from './MeshDrawing.tsx';
import type { RunSession } from '../../../store/session/session.ts';
import { createRunStore, perRun } from '../../../store/session/scoped.ts';

export const selectedMessageStore = createRunStore<{ readonly message: CapturedMessage | null }>(
  () => ({ message: null }),
);

const chosenOf = perRun(() => ({
  /** The history in which the message was selected. */
  selectedIn: '',
  isRewound: false,
}));

/** The selected message, unless the run has since been rewound to a time before it was sent. */
export function reachedMessage(session: RunSession): CapturedMessage | null {
  return chosenOf(session).isRewound ? null : selectedMessageStore.get(session).message;
}

/** Selecting a message pauses the run, so that the message stays on the screen. */
export function selectMessage(session: RunSession, message: CapturedMessage | null): void {
  const chosen = chosenOf(session);
  const { transport, isLive } = session.state;
  if (message !== null) selectNode(session, null);
  chosen.selectedIn = historyKeyOf(session.state);
  chosen.isRewound = false;
  selectedMessageStore.set(session, { message });
  if (message !== null && transport.playing && !isLive)
    void requestOrNotify(session, 'transport.pause', null);
}

/** Drops the selected message if the run's history has changed, and no longer has that message. */
export function dropAbandonedMessage(session: RunSession, { messages }: Capture): void {
  const { message } = selectedMessageStore.get(session);
  const isChanged = chosenOf(session).selectedIn !== historyKeyOf(session.state);
  if (isChanged && !messages.some(({ id }) => id === message?.id)) selectMessage(session, null);
}

export function clearMeshSelection(session: RunSession): void {
  selectMessage(session, null);
  selectNode(session, null);
}

export function meshHandlersOf(session: RunSession): MeshHandlers {
  return {
    onNode: (node) => selectNode(session, selectionStore.get(session).node === node ? null : node),
    onLink: (link) => selectLink(session, link),
    onMessage: (message) => selectMessage(session, message),
  };
}

/** Drops the selected message when the user plays on or selects something else. Returns a function that stops. */
export function watchSelectedMessage(session: RunSession): () => void {
  const chosen = chosenOf(session);
  const stops = [
    selectionStore.subscribe(
      session,
      ({ node, link }) => (node !== null || link !== null) && selectMessage(session, null),
    ),
    session.subscribe(({ transport }, before) => {
      const isEarlier = transport.nowUs < (selectedMessageStore.get(session).message?.sentUs ?? 0);
      chosen.isRewound =
        isEarlier && (chosen.isRewound || transport.nowUs < before.transport.nowUs);
      const isResumed = transport.playing && !before.transport.playing && transport.legsLeft === 0;
      if (isResumed) selectMessage(session, null);
    }),
  ];
  return () => {
    stops.forEach((stop) => stop());
    selectMessage(session, null);
  };
}
