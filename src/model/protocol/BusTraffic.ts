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

/** The messages of all types that one node has sent on the cluster bus since its latest start. */
export interface BusSent {
  readonly messages: number;
  readonly bytes: number;
  readonly isRunning: boolean;
  /** This number changes when the process restarts. */
  readonly incarnation: number;
}
