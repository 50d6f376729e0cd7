import type { Availability } from '../../src/protocol/Availability.ts';
import type { RunSummary } from '../../src/protocol/Summary.ts';
import { ALL_REACHABLE } from '../../src/protocol/network/Reachability.ts';

export const ALL_AVAILABLE: Availability = {
  writes: [],
  reads: [],
  judgedBy: 'writes',
  outages: [],
  startupEndUs: [],
  completeFromUs: 0,
};

/** A summary of a run in which nothing has happened. */
export const emptySummary: RunSummary = {
  nowUs: 0,
  nodes: [],
  shards: [],
  faults: [],
  reachability: ALL_REACHABLE,
  nodeFaults: [],
  failovers: [],
  unsafeGroups: [],
  unsafeTimes: { periods: [], completeFromUs: 0 },
  unreplicated: 0,
  settings: { timeoutMs: 2_000, replicationDelayUs: 0, writesPerSecond: 150 },
  availability: ALL_AVAILABLE,
  ledger: { acked: 0, safe: 0, lost: 0, atRisk: 0, staleReads: 0, lostByReason: {} },
  causes: [],
  exposed: [],
  handovers: [],
  mergers: [],
  recent: { changes: [], repairedAtUs: -1, losses: [], lostEarlier: 0, unsettledSinceUs: -1 },
  sentinels: [],
  streams: [],
  operators: [],
  openSlots: [],
  programs: [],
  clients: {
    clients: 0,
    library: null,
    hasFixedAddress: false,
    masters: [],
    okPerSecond: 0,
    errorsPerSecond: 0,
    errorsLately: 0,
    redirectsPerSecond: 0,
    ok: 0,
    errors: 0,
    moved: 0,
    ask: 0,
    timeouts: 0,
    failedWrites: 0,
    latencyP50Us: 0,
    latencyP99Us: 0,
    shardOk: [],
  },
};
