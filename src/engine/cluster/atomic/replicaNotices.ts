/**
 * A master tells its replicas about its migrations, so that they hide the imported keys and can
 * delete them after a failover. Source: redis 8.6.3, cluster_asm.c, asmNotifyReplicasStateChange,
 * asmFinalizeMasterTask; valkey 9.1.2, cluster_migrateslots.c, propagateSyncSlotsFinish. Rules AM4
 * and AM8 in cluster/SPEC.md.
 */
import type { MigrationPhase } from '../../../protocol/SlotMigration.ts';
import type { World } from '../../kernel/World.ts';
import { AOF_CLIENT_ID } from '../../server/clients/Client.ts';
import type { Call } from '../../server/dispatch/CommandSpec.ts';
import { rulesOf } from '../../server/profile.ts';
import { forcePropagation } from '../../server/propagation/propagation.ts';
import { OK, error, type Reply } from '../../server/resp/Reply.ts';
import type { ServerState } from '../../server/ServerState.ts';
import { stateName } from './jobTexts.ts';
import {
  addJob,
  isFinished,
  migrationStateOf,
  type JobIdentity,
  type MigrationJob,
} from './MigrationState.ts';
import { pairsOf, slotRangesText } from './slotRanges.ts';

/** The command that reports the job's current state to the replicas, or null if there is none. */
export function noticeOf(server: ServerState, job: MigrationJob): readonly string[] | null {
  const { name, sourceId, targetId, isImport, ranges, phase, error } = job;
  const state = stateName(server, job);
  if (rulesOf(server).targetStartsMigration) {
    const fields = [name, sourceId, targetId, isImport ? 'import' : 'migrate', state];
    return [...SYNCSLOTS, 'CONF', 'ASM-TASK', [...fields, slotRangesText(ranges)].join(':')];
  }
  if (!isImport) return null;
  if (isFinished(job))
    return [
      ...SYNCSLOTS,
      'FINISH',
      'STATE',
      state,
      'NAME',
      name,
      ...(error ? ['MESSAGE', error] : []),
    ];
  if (phase === 'streaming') return [...SYNCSLOTS, 'SNAPSHOT-EOF'];
  const slots = ranges.flat().map(String);
  return [...SYNCSLOTS, 'ESTABLISH', 'SOURCE', sourceId, 'NAME', name, 'SLOTSRANGE', ...slots];
}

const SYNCSLOTS = ['CLUSTER', 'SYNCSLOTS'];

/** CLUSTER SYNCSLOTS. The simulation accepts it only from the master and from the AOF. */
export function syncSlotsCommand({ server, client, argv }: Call): Reply {
  if (client.kind !== 'master') {
    if (rulesOf(server).sourceStartsMigration) return NOT_SIMULATED;
    client.closeAfterReply = true;
    return error('ERR CLUSTER SYNCSLOTS subcommands are only allowed for internal clients');
  }
  // The command carries the master's position in the write log, which the replica's AOF needs too.
  forcePropagation();
  if (client.id !== AOF_CLIENT_ID) applyNotice(server, argv.slice(2));
  return OK;
}

const NOT_SIMULATED = error('ERR CLUSTER SYNCSLOTS is simulated only between simulated nodes');

function applyNotice(server: ServerState, [action, ...words]: readonly string[]): void {
  if (action === 'ESTABLISH') {
    const [, sourceId = '', , name = '', , ...slots] = words;
    trackJob(server, { name, sourceId, targetId: '', ranges: pairsOf(slots) }, true);
  } else if (action === 'FINISH') {
    const [, state, , name = '', , message = ''] = words;
    endTracking(server, name, state === 'success' ? 'done' : 'failed', message);
  } else if (action === 'CONF') {
    const [name = '', sourceId = '', targetId = '', operation, state = '', slots = ''] = (
      words[1] ?? ''
    ).split(':');
    const migration = migrationStateOf(server);
    migration.jobs = migration.jobs.filter((job) => !job.isTracking);
    const job = { name, sourceId, targetId, ranges: pairsOf(slots.split(/[ -]/)) };
    if (!['completed', 'failed', 'canceled'].includes(state))
      trackJob(server, job, operation === 'import');
  }
}

function trackJob(server: ServerState, identity: JobIdentity, isImport: boolean): void {
  if (!trackedJobs(server).some(({ name }) => name === identity.name))
    addJob(server, identity, isImport).isTracking = true;
}

function endTracking(
  server: ServerState,
  name: string,
  phase: MigrationPhase,
  reason: string,
): void {
  const job = trackedJobs(server).find((one) => one.name === name);
  if (job === undefined) return;
  job.phase = phase;
  job.error = reason;
  job.endedMs = job.updatedMs = server.commandMs;
}

function trackedJobs({ slotMigration }: ServerState): MigrationJob[] {
  return slotMigration?.jobs.filter((job) => job.isTracking && !isFinished(job)) ?? [];
}

/** Hook for a role change. A promoted replica deletes the keys of its master's unfinished jobs. */
export function onMigrationRoleChange(_world: World, server: ServerState): void {
  if (server.isReplica) return;
  for (const job of trackedJobs(server)) {
    endTracking(server, job.name, 'failed', 'A failover occurred during slot import');
    const { ranges, isImport } = job;
    // The cron runs the cleanup, when the node has taken over its master's slots.
    migrationStateOf(server).cleanups.push({ ranges, isImport, notice: noticeOf(server, job) });
  }
}

/** The unfinished imports, which an RDB file records. */
export function importsForRdb({ slotMigration }: ServerState): readonly JobIdentity[] {
  const imports = slotMigration?.jobs.filter((job) => job.isImport && !isFinished(job)) ?? [];
  return imports.map(({ name, ranges, sourceId, targetId }) => ({
    name,
    ranges,
    sourceId,
    targetId,
  }));
}

/** Replaces a replica's records of its master's jobs with those in the RDB file that it has loaded. */
export function restoreImports(server: ServerState, imports: readonly JobIdentity[]): void {
  const state = server.slotMigration;
  if (state !== null) state.jobs = state.jobs.filter((job) => !job.isTracking);
  for (const identity of imports) trackJob(server, identity, true);
}
