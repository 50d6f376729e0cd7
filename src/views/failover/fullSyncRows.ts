/** Shows long full syncs on the failover timeline, with their durations. */
import { longFullSyncs, type FullSync } from '../../charts/failover/longFullSyncs.ts';
import { formatDuration } from '../../charts/time/formatTime.ts';
import { nameAt } from '../../protocol/deployment.ts';
import type { LaneFacts, LaneRow, LaneSpan } from './laneRows.ts';

const ROWS_MAX = 2;

/** Returns a row for each of the last replicas that had a long full sync in the visible range. */
export function fullSyncRows(facts: LaneFacts): readonly LaneRow[] {
  const { t, model, summary, view } = facts;
  const syncs = longFullSyncs(model.lanes, summary.nowUs).filter(
    ({ fromUs, toUs }) => toUs > view.fromUs && fromUs < view.toUs,
  );
  const spanOf = (sync: FullSync): LaneSpan => {
    const about = wordsOf(facts, sync);
    const labels = [t('failover.fullSyncFrom', about), about.length];
    return { fromUs: sync.fromUs, toUs: sync.toUs, look: 'fullSync', labels };
  };
  return [...new Set(syncs.map(({ replica }) => replica))].slice(-ROWS_MAX).map((node) => ({
    title: t('failover.fullSyncOf', { replica: nameAt(summary.nodes, node) }),
    spans: syncs.filter(({ replica }) => replica === node).map(spanOf),
  }));
}

/** Describes the latest long full sync, which may have left the visible range. Null if there is none. */
export function fullSyncNote(facts: LaneFacts): string | null {
  const sync = longFullSyncs(facts.model.lanes, facts.summary.nowUs).at(-1);
  if (sync === undefined) return null;
  const key = sync.toUs === Infinity ? 'failover.note_syncing' : 'failover.note_synced';
  return facts.t(key, wordsOf(facts, sync));
}

function wordsOf({ summary: { nodes } }: LaneFacts, { master, replica, lengthUs }: FullSync) {
  const length = formatDuration(lengthUs);
  return { master: nameAt(nodes, master), replica: nameAt(nodes, replica), length };
}
