/**
 * Receives a run's events.
 *
 * It is not part of the simulation state, so writing to it never changes the run.
 */
import type { ServedAgain } from '../../../model/protocol/moments/ServedAgain.ts';
import type { ConsoleReply } from '../../../model/protocol/messages.ts';
import type { OutsideEvent, SentCommand } from '../../../model/protocol/Outside.ts';
import type { AckedWrite } from '../../../model/protocol/Writes.ts';
import type { TraceEvent } from '../../../model/protocol/Trace.ts';
import type { ServerHint } from '../../../model/protocol/servers/ServerHint.ts';

/** Is told where a server begins and ends to handle a socket, or a heartbeat without one. */
export interface ReadObserver {
  begin(node: number, socket: number): void;
  /** The server has processed one packet of the cluster bus, and more may follow. */
  endPacket(): void;
  end(): void;
}

export interface TraceSink {
  /** The most recent events, in chronological order. The sink's owner may drop old events. */
  events: TraceEvent[];
  /** If false, `emit` only advances the sequence number. */
  isOn: boolean;
  /**
   * Replies to console commands. Each has a sequence number, so that a reply that is produced again
   * during a replay can be recognized as a duplicate.
   */
  replies: { readonly seq: number; readonly atUs: number; readonly reply: ConsoleReply }[];
  /**
   * Events on the connections of external (real) clients, such as replies and closes. Absent if
   * there is no listener.
   */
  outside?: OutsideEvent[];
  /** Commands from external clients. Absent if they are not being recorded. */
  commands?: SentCommand[] | undefined;
  /** Acknowledged writes of external clients. Absent if no caller needs to identify them. */
  writes?: AckedWrite[] | undefined;
  /** Called for each key that a node deletes because it has expired. */
  onExpired?: ((key: string) => void) | undefined;
  /** Called after the shell has run, for each terminal that then waits for its user. */
  onPrompt?: (terminal: number) => void;
  /** Called when the clients of a shard succeed again. */
  onServed?: (served: ServedAgain) => void;
  /**
   * Called for each read of the workload. `staleWrite` is null if the read is fresh. Otherwise it is the
   * sequence number of the write whose value the read returned, or 0 for a missing key.
   */
  onRead?: ((key: number, staleWrite: number | null) => void) | undefined;
  /** Present while messages are being recorded. */
  reads?: ReadObserver | undefined;
  /** The rejected features that other servers have, by subject. Absent if they are not collected. */
  hints?: Map<string, ServerHint>;
}

export function createTraceSink(isOn = true): TraceSink {
  return { events: [], isOn, replies: [] };
}
