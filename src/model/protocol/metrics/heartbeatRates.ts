import type { BusTraffic } from '../BusTraffic.ts';

/** The average number of heartbeats a second from the start of the run to `nowUs`, which must be positive. */
export function heartbeatRate({ heartbeats }: BusTraffic, nowUs: number): number {
  return Math.round((heartbeats * 1_000_000) / nowUs);
}

/** The bytes of heartbeats that one of `nodes` nodes sends in an average second. */
export function heartbeatBytesPerNode(bus: BusTraffic, nowUs: number, nodes: number): number {
  return Math.round((heartbeatRate(bus, nowUs) * bus.heartbeatBytes) / nodes);
}
