/**
 * Receives a run's events.
 *
 * It lives outside the hashed state: writing to it never changes the run.
 */
import type { ConsoleReply } from '../../protocol/messages.ts';
import type { OutsideEvent, SentCommand } from '../../protocol/Outside.ts';
import type { AckedWrite } from '../../protocol/Writes.ts';
import type { TraceEvent } from '../../protocol/Trace.ts';

export interface TraceSink {
  /** Newest events, oldest first; the owner may drop old ones. */
  events: TraceEvent[];
  /** False: `emit` only counts. */
  isOn: boolean;
  /** The output of consoles, numbered within the run, so that a replayed answer is known. */
  replies: { readonly seq: number; readonly reply: ConsoleReply }[];
  /** The events of connections from outside; absent = nobody listens. */
  outside?: OutsideEvent[];
  /** The commands of clients outside; absent = nobody records them. */
  commands?: SentCommand[] | undefined;
  /** Their acknowledged writes; absent = no caller will ask for their names. */
  writes?: AckedWrite[] | undefined;
}

export function createTraceSink(isOn = true): TraceSink {
  return { events: [], isOn, replies: [] };
}
