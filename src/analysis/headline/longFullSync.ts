/** Finds the full sync that the headline mentions. */
import { SECOND_US } from '../../base/timeUnits.ts';
import type { RunSummary } from '../../protocol/Summary.ts';
import type { NodeIndex } from '../../protocol/WorldInput.ts';

export interface LongFullSync {
  readonly node: NodeIndex;
  readonly master: NodeIndex;
  readonly isOver: boolean;
  /** The time from the replica's request until it was online, or until now. */
  readonly lengthUs: number;
}

/** A full sync is left out if its snapshot is smaller than this and takes less than a second. */
const LARGE_BYTES = 1_000_000;

/** Returns a running full sync, or else the latest one. */
export function longFullSync({
  streams,
  nowUs,
}: Pick<RunSummary, 'streams' | 'nowUs'>): LongFullSync | null {
  const syncs = streams.flatMap(({ master, replicas }) =>
    replicas.flatMap(({ node, sync }) => {
      if (sync === null || sync.forkedAtUs < 0) return [];
      const isOver = sync.loadedAtUs >= 0;
      const workEndUs = isOver ? sync.loadedAtUs : nowUs;
      if (workEndUs - sync.forkedAtUs < SECOND_US && sync.bytes < LARGE_BYTES) return [];
      const endUs = Math.max(workEndUs, isOver ? sync.onlineAtUs : 0);
      return [{ endUs, found: { node, master, isOver, lengthUs: endUs - sync.askedAtUs } }];
    }),
  );
  return syncs.toSorted((a, b) => b.endUs - a.endUs)[0]?.found ?? null;
}
