/** Predicts which acknowledged writes a node loads after a shutdown, a crash or a power failure. */
import type { KeptWrites } from '../../../../model/protocol/DurabilityView.ts';
import type { Process } from '../../kernel/Process.ts';
import type { World } from '../../kernel/World.ts';
import { commonPosition, Lineage } from '../../ledger/Lineage.ts';
import { isRaw } from '../../persistence/aof/aofFiles.ts';
import { shutDownAtOnce } from '../../replication/shutdown.ts';
import { copyWorld } from '../../kernel/copyWorld.ts';
import { createTraceSink } from '../../kernel/TraceSink.ts';
import { configBool } from '../../server/config/config.ts';
import type { ServerState } from '../../server/ServerState.ts';
import { configurationRefusal } from '../../setup/foreignConfig.ts';
import { isAlive } from '../../topology/identity.ts';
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

/** The summary is built ten times a second, and a copy of a larger run takes too long for that. */
const COPIED_NODES_MAX = 100;

/**
 * Shuts the node down in a copy of the run, and reads its files there. Returns null in a large run,
 * and for a paused process, which may first execute the commands that wait for it.
 */
export function keptAfterShutdown(world: World, server: ServerState): KeptWrites | null {
  if (!isAlive(world, server.process)) return null;
  if (server.aof?.state === 'waitRewrite') return { kind: 'firstAof' };
  if (world.servers.length > COPIED_NODES_MAX) return null;
  const { process: node, provenance } = server;
  const copy = copyWorld(world, createTraceSink(false));
  if (!shutDownAtOnce(copy, copy.servers[node] as ServerState)) return { kind: 'refused' };
  return keptIn(copy, node, 'cache', provenance.position);
}
