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

/** The average number of heartbeats a second from the start of the run to `nowUs`, which must be positive. */
export function heartbeatRate({ heartbeats }: BusTraffic, nowUs: number): number {
  return Math.round((heartbeats * 1_000_000) / nowUs);
}

/** The bytes of heartbeats that one of `nodes` nodes sends in an average second. */
export function heartbeatBytesPerNode(bus: BusTraffic, nowUs: number, nodes: number): number {
  return Math.round((heartbeatRate(bus, nowUs) * bus.heartbeatBytes) / nodes);
}
