/** Every kind of event in a world. Each comment lists the meaning of the operands a, b and c. */
export const EventKind = {
  /** A process runs its event loop: process, incarnation. */
  processWake: 1,
  /** A server's timer (serverCron) is due: process, incarnation. */
  serverTimer: 2,
  /** A segment reaches the other end: direction, generation, segment. */
  netArrive: 3,
  /** A SYN reaches the listening host: connection, generation, attempt. */
  netSyn: 4,
  /** A SYN was not answered: connection, generation, attempt. */
  netSynRetry: 5,
  /** The initiator gets the result of its connect: connection, generation, 1 if established. */
  netConnected: 6,
  /** The connection is ready to be accepted: connection, generation. */
  netAccept: 7,
  /** FIN reaches the other end: direction, generation. */
  netFin: 8,
  /** RST reaches the other end: direction, generation. */
  netReset: 9,
  /** Retransmission timer of a stalled direction: direction, generation. */
  netRetransmit: 10,
  /** Data held back by Nagle's algorithm may be sent: direction, generation. */
  netUnhold: 11,
  /** The sender may write again: direction, generation. */
  netWritable: 12,
  /** A client or workload timer: process, slot, stamp. */
  clientTimer: 13,
  /** A disk operation completes: process, incarnation, ticket. */
  diskDone: 14,
  /** A forked child exits: process, incarnation, ticket. */
  childDone: 15,
  /** An operator's input: payload = WorldInput. */
  input: 16,
  /** A supervisor starts a process: process, incarnation. */
  processStart: 17,
  /** A blocking system call times out: process, incarnation, stamp. */
  callOver: 18,
  /** A heartbeat on a link without sockets arrives: receiver, sender, heartbeat row. */
  beatArrive: 19,
  /** A lost heartbeat is retransmitted and can now get through: heartbeat row. */
  beatRetry: 20,
  /**
   * A bus link is checked for being idle enough to release its sockets: socket, generation, µs
   * waited.
   */
  linkRest: 21,
  /** A SYN of a link without sockets can now get through and arrives: process, column. */
  linkRedial: 22,
  /** FIN reaches the end of a link without sockets: process, column, side. */
  linkFin: 23,
  /** The network has changed, so links that could not get through are rechecked. */
  netChanged: 24,
  count: 25,
} as const;
