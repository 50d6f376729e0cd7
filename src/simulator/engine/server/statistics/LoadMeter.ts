/**
 * The measurements behind `summary.load`. A simulated server never reads them. They are part of the
 * simulation state, so that they are the same after a rewind.
 */
import type {
  BufferEvictions,
  Hotspot,
  NodeLoad,
  SlowWork,
  Stall,
} from '../../../../model/protocol/Load.ts';
import type { RepeatEpisode } from './RepeatEpisode.ts';
import type { RejectedSeries } from './rejectedWrites.ts';

export interface LoadCounts {
  /** All commands of ordinary clients, including those without a key. */
  commands: number;
  reads: number;
  writes: number;
  evictions: number;
  staleReads: number;
  /** The requests in each of the `SLOT_BUCKETS` ranges, or null if there were none. */
  slots: number[] | null;
}

/** The virtual second that is being measured. The server's first event after `endUs` closes it. */
export interface OpenSecond extends LoadCounts {
  endUs: number;
  openedUs: number;
  cpuBeforeUs: number;
  /** A uniform sample of the requests' keys. A number stands for a workload key. */
  keys: (string | number)[];
}

export interface ClosedSecond extends Readonly<LoadCounts> {
  readonly cpuShare: number;
  /** The number of consecutive seconds in which requests have used nearly all the CPU time. */
  readonly busySeconds: number;
  readonly hotspot: Hotspot | null;
  readonly hotShare: HotShare;
}

export interface HotShare {
  /** The hotspot's share in steps of 5 %. It ignores changes within the sampling error. */
  readonly percent: number;
  readonly meanPercent: number;
  /** The number of full seconds in the mean. It is 0 for the second in which the share jumped. */
  readonly seconds: number;
}

/** The recent slow calls of one command. `work` describes the longest of them. */
export interface SlowCalls extends RepeatEpisode {
  work: SlowWork;
  longestUs: number;
  meanUs: number;
}

export interface LoadMeter {
  readonly open: OpenSecond;
  closed: ClosedSecond;
  readonly evictions: RepeatEpisode;
  /** Absent until the server evicts a key while its client buffers are crowded. */
  bufferEvictions?: BufferEvictions;
  readonly rejectedWrites: RepeatEpisode;
  /** Those of the rejected writes that came from real clients. Absent until there is one. */
  rejectedOutside?: RejectedSeries;
  readonly staleReads: RepeatEpisode;
  lastStaleRead: NodeLoad['lastStaleRead'];
  /** Has at most two entries for each command of the command table. */
  readonly slowCalls: Map<string, SlowCalls>;
  /** The latest periods of slow work, oldest first. Only the last can be shorter than `STALL_US`. */
  readonly stalls: Stall[];
  droppedClients: number;
}

declare module '../ServerState.ts' {
  interface ServerSlices {
    /** Null until there is something to measure. */
    load: LoadMeter | null;
  }
}
