export interface BusTraffic {
  /** Total PINGs and PONGs sent, counted for each node since its last start. */
  readonly heartbeats: number;
  /** Size of one heartbeat when all nodes know each other and none is marked PFAIL. */
  readonly heartbeatBytes: number;
  /** The number of other nodes that such a heartbeat describes. */
  readonly gossipEntries: number;
  /** The part of `heartbeatBytes` that describes those nodes. */
  readonly gossipBytes: number;
}
