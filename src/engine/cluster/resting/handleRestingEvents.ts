/** Registers the event handlers for links without sockets. */
import { handleEvents } from '../../kernel/dispatch.ts';
import { EventKind } from '../../kernel/EventKind.ts';
import { onLinkFin } from './close.ts';
import { onBeatArrive } from './hearBeat.ts';
import { onLinkRest } from './rest.ts';
import { onBeatRetry, onLinkRedial, onNetChanged } from './unanswered.ts';

export function handleRestingEvents(): void {
  handleEvents(EventKind.beatArrive, onBeatArrive);
  handleEvents(EventKind.beatRetry, onBeatRetry);
  handleEvents(EventKind.linkRest, onLinkRest);
  handleEvents(EventKind.linkRedial, onLinkRedial);
  handleEvents(EventKind.linkFin, onLinkFin);
  handleEvents(EventKind.netChanged, onNetChanged);
}
