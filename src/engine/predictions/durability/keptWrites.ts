/** Predicts which acknowledged writes a node loads after a shutdown, a crash or a power failure. */
import type { KeptWrites } from '../../../protocol/DurabilityView.ts';
import type { Process } from '../../kernel/Process.ts';
import type { World } from '../../kernel/World.ts';
import { commonPosition, Lineage } from '../../ledger/Lineage.ts';
import { isRaw } from '../../persistence/aof/aofFiles.ts';
import { clusterViewOf } from '../../replication/clusterView.ts';
import { isDiskFull } from '../../replication/linkNow.ts';
import { configBool, configText } from '../../server/config/config.ts';
import type { ServerState } from '../../server/ServerState.ts';
import { configurationRefusal } from '../../setup/foreignConfig.ts';
import { restartFiles, restartSettings, type Medium, type StoredFile } from './restartFiles.ts';

/**
 * Counts the writes that the dataset at `position` has and the one at `other` lacks. A key that a slot
 * migration brought counts as a write, because its former master no longer has it.
 */
export function countMissing({ ledger: { log } }: World, position: number, other: number): number {
  const missing = new Lineage(log, position, commonPosition(log, position, other));
  return missing.countAcked() + missing.countReceived();
}

export function loadedPosition(files: readonly StoredFile[] | null): number {
  return files?.findLast(({ position }) => position !== 0)?.position ?? 0;
}

/** @param position the dataset with which the node's files are compared */
export function keptIn(world: World, node: number, medium: Medium, position: number): KeptWrites {
  const process = world.processes[node] as Process;
  const settings = restartSettings(world, process);
  const files = restartFiles(world, process, settings, medium);
  const server = world.servers[node];
  // A damaged or uploaded file is known to be readable only if the running server has loaded it.
  const isReadable =
    (server && configBool(server, 'appendonly') === settings.hasAof) ||
    (!process.unreadable && !files?.some(({ content }) => isRaw(content)));
  if (files === null || !isReadable || configurationRefusal(world, process) !== null)
    return { kind: 'unknown' };
  const missing = countMissing(world, position, loadedPosition(files));
  return { kind: files.length === 0 ? 'empty' : 'loaded', missing };
}

/** Follows `finishShutdown` for SIGTERM. */
export function keptAfterShutdown(
  world: World,
  server: ServerState,
  afterCrash: KeptWrites,
): KeptWrites {
  const options = new Set(configText(server, 'shutdown-on-sigterm').split(' '));
  const saves =
    !options.has('nosave') && (options.has('save') || server.persistence.savePoints.length > 0);
  const isFull = isDiskFull(world, server);
  const isUnsafe = options.has('safe') && clusterViewOf(server)?.ownsSlots(world, server) === true;
  if (!options.has('force') && (isUnsafe || (saves && isFull))) return { kind: 'refused' };
  if (server.aof?.state === 'waitRewrite') return { kind: 'firstAof' };
  const { hasAof, dbfilename } = restartSettings(world, world.processes[server.process] as Process);
  // A server keeps writing to an AOF that has been deleted, but cannot load it.
  const isWritten = hasAof
    ? server.aof?.state === 'on' && afterCrash.kind !== 'empty'
    : saves && dbfilename === configText(server, 'dbfilename');
  const isComplete = isWritten && !isFull && afterCrash.kind !== 'unknown';
  return isComplete ? { kind: 'loaded', missing: 0 } : afterCrash;
}
