/**
 * Handles the master's reply to PSYNC. Source: redis 7.0.15, replication.c,
 * slaveTryPartialResynchronization.
 */
import { emit } from '../kernel/trace.ts';
import type { World } from '../kernel/World.ts';
import { isError, type Reply } from '../server/Reply.ts';
import { log, type ServerState } from '../server/ServerState.ts';
import { createMasterClient, discardCachedMaster } from './cachedMaster.ts';
import { ensureBacklog } from './identity.ts';
import { abortFailover, clearFailoverState } from './failover.ts';
import { dropAttempt, sendToMaster } from './masterAttempt.ts';
import { masterProcess } from './masterProcess.ts';
import { disconnectReplicas } from './replicas.ts';
import { beginTransfer } from './transfer.ts';

export function onPsyncReply(world: World, server: ServerState, reply: Reply): void {
  const line = textOf(reply);
  if (line.startsWith('+FULLRESYNC') || line.startsWith('+CONTINUE')) {
    if (line.startsWith('+C')) onContinue(world, server, line.slice(10));
    else onFullResync(world, server, line);
    if (server.replication.failover !== null) clearFailoverState(world, server);
    return;
  }
  if (line.startsWith('-NOMASTERLINK') || line.startsWith('-LOADING')) {
    const text = `Master is currently unable to PSYNC but should be in the future: ${line}`;
    log(world, server, 'notice', text);
    return refusePsync(world, server);
  }
  const isError_ = line.startsWith('-ERR');
  const complaint = isError_
    ? `Master does not support PSYNC or is in error state (reply: ${line})`
    : `Unexpected reply to PSYNC from master: ${line}`;
  log(world, server, isError_ ? 'notice' : 'warning', complaint);
  discardCachedMaster(world, server);
  if (server.replication.failover !== null) return abortFailover(world, server, 'rejected');
  log(world, server, 'notice', 'Retrying with SYNC...');
  server.replication.initialId = '';
  server.replication.initialOffset = -1;
  sendToMaster(world, server, ['SYNC']);
  beginTransfer(server);
}

/** Handles a rejected or unanswered PSYNC. During a FAILOVER, the old master keeps its role. */
export function refusePsync(world: World, server: ServerState): void {
  if (server.replication.failover === null) dropAttempt(world, server);
  else abortFailover(world, server, 'rejected');
}

function textOf(reply: Reply): string {
  if (typeof reply !== 'object' || reply === null) return String(reply);
  if (isError(reply)) return `-${reply.error}`;
  return 'simple' in reply ? `+${reply.simple}` : '';
}

function onFullResync(world: World, server: ServerState, line: string): void {
  const { replication } = server;
  const [, id = '', offset = ''] = line.split(' ');
  replication.initialId = id;
  replication.initialOffset = Number(offset);
  log(world, server, 'notice', `Full resync from master: ${id}:${offset}`);
  const reason = replication.note === '' ? 'noHistory' : replication.note;
  const facts = { master: masterProcess(world, server), offset: Number(offset), reason };
  replication.cause = emit(world, server.process, 'repl.fullresync', facts, replication.cause);
  beginTransfer(server);
}

/**
 * Handles +CONTINUE, which may carry a new replication ID. Old masters send none, so `newId` is
 * empty.
 */
function onContinue(world: World, server: ServerState, newId: string): void {
  const { replication } = server;
  const cached = replication.cachedMaster;
  if (cached === null) return dropAttempt(world, server);
  log(world, server, 'notice', 'Successful partial resynchronization with master.');
  const facts = {
    master: masterProcess(world, server),
    offset: cached.offset,
    bytes: Number(replication.note) || 0,
  };
  replication.cause = emit(world, server.process, 'repl.continue', facts, replication.cause);
  let id = cached.replId;
  if (newId !== '' && newId !== id) {
    replication.replId2 = id;
    replication.secondReplOffset = replication.masterReplOffset + 1;
    replication.replId = newId;
    id = newId;
    log(world, server, 'warning', `Master replication ID changed to ${newId}`);
    disconnectReplicas(world, server);
  }
  replication.cachedMaster = null;
  createMasterClient(world, server, id, cached.offset, cached.db);
  ensureBacklog(server);
  log(
    world,
    server,
    'notice',
    'MASTER <-> REPLICA sync: Master accepted a Partial Resynchronization.',
  );
}
