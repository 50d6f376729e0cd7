import type { AckedWrite } from '../../protocol/Writes.ts';

/** Writes that were executed and have no reply yet, as serials of the write log. */
export interface Unanswered {
  /** By the workload's write number. A write that is sent again counts with its last execution. */
  readonly workload: Map<number, number>;
  /** By console or recorded connection, each of which has one command in flight. */
  readonly simulated: Map<number, number[]>;
  /** By the connection of an external client, oldest first. */
  readonly external: Map<number, ExternalWrite[]>;
}

interface ExternalWrite extends AckedWrite {
  /** Bytes that the client gets on this connection before the reply. */
  readonly replyAt: number;
}

export function createUnanswered(): Unanswered {
  return { workload: new Map(), simulated: new Map(), external: new Map() };
}
