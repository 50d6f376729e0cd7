/**
 * Reports in the trace why a replica fails to sync, once for each reason. The server log reports
 * every attempt.
 */
import { CAUSE_ROWS, type SyncCause } from '../../protocol/causes/causes.table.ts';
import { emit } from '../kernel/trace.ts';
import type { World } from '../kernel/World.ts';
import type { ServerState } from '../server/ServerState.ts';
import { syncCause } from './linkNow.ts';
import { causeNow, masterProcess } from './masterProcess.ts';
import { wasEverInSync } from './ReplicationState.ts';

/** Records a failed attempt. If the master dies, the reason from before its death is kept. */
export function noteSyncFailure(world: World, server: ServerState): void {
  const { replication } = server;
  const reason = syncCause(world, server);
  if (reason === null || reason === replication.syncProblem) return;
  // Do not trace the failure of a newly started replica, which may simply be up before its master.
  if (isKnown(reason) && (replication.syncProblem !== null || !wasEverInSync(server))) return;
  replication.syncProblem = reason;
  const facts = { master: masterProcess(world, server), reason };
  emit(world, server.process, 'repl.failed', facts, causeNow(world, replication));
}

/**
 * Whether the last sync attempts failed for a persistent reason. As in Redis, such attempts may be
 * retried hundreds of times a second, so only the first is traced.
 */
export function isStuck({ replication: { syncProblem } }: ServerState): boolean {
  return syncProblem !== null && !isKnown(syncProblem);
}

/**
 * Whether a sync failure's cause is an injected fault or a process exit, which already has its own
 * trace event.
 */
export function isKnown(reason: SyncCause): boolean {
  const row = CAUSE_ROWS[reason];
  return row.stops === 'sync' && row.isKnown === true;
}
