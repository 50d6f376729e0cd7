/**
 * The folder of the append-only file: names, sizes, and the manifest on the disk.
 *
 * Source: redis 7.0.15, aof.c, persistAofManifest, aofDelHistoryFiles, getAppendOnlyFileSize.
 */
import { fileSize } from '../../disk/appending.ts';
import {
  diskOf,
  pathOf,
  removeFile,
  renameFile,
  syncDirectory,
  syncFile,
  writeFile,
} from '../../disk/Disk.ts';
import type { World } from '../../kernel/World.ts';
import { configBool, configText } from '../../server/config.ts';
import { machineProfile } from '../../server/MachineProfile.ts';
import { log, type ServerState } from '../../server/ServerState.ts';
import { aofOf, hostOfServer } from './AofState.ts';
import { getAofManifestAsString, type Manifest } from './manifest.ts';

/** The system's text for errno 28. */
export const NO_SPACE = 'No space left on device';
/** Last words of a server that cannot start with its files. */
export const UNWRITTEN_MANIFEST = 'The manifest of the append-only file cannot be written';

/** A file whose bytes are kept as they are: from outside, or damaged. */
export interface RawFile {
  /** One character for each byte. */
  readonly text: string;
  /** In order of their place in the text. Absent in files from outside. */
  readonly stamps?: readonly StampAt[];
}

/** The first `end` bytes of a file hold the data set at this position, see `server/provenance.ts`. */
export interface StampAt {
  readonly end: number;
  readonly stamp: number;
}

export function isRaw(shared: unknown): shared is RawFile {
  return typeof shared === 'object' && shared !== null && 'text' in shared;
}

export function aofPath(server: ServerState, name: string): string {
  return pathOf(server.process, `${configText(server, 'appenddirname')}/${name}`);
}

/** A file that has the name of an old server's only one is taken for that. */
export function isOldStyle(server: ServerState, name: string): boolean {
  return name === configText(server, 'appendfilename');
}

export function manifestName(server: ServerState): string {
  return `${configText(server, 'appendfilename')}.manifest`;
}

/** Size of a file of the folder; a missing one has none. */
export function aofFileSize(world: World, server: ServerState, name: string): number {
  return fileSize(world, hostOfServer(world, server), aofPath(server, name)) ?? 0;
}

/**
 * temp file, fsync, rename, fsync of the folder. False: the disk is full, and the old manifest holds.
 * Source: aof.c, persistAofManifest.
 */
export function persistAofManifest(world: World, server: ServerState, manifest: Manifest): boolean {
  const host = hostOfServer(world, server);
  const name = manifestName(server);
  const temp = aofPath(server, `temp-${name}`);
  const text = getAofManifestAsString(manifest);
  if (!writeFile(world, host, temp, { bytes: text.length, shared: { text } })) {
    log(world, server, 'warning', `Can't open the AOF manifest file temp-${name}: ${NO_SPACE}`);
    return false;
  }
  syncFile(world, host, temp);
  renameFile(world, host, temp, aofPath(server, name));
  syncDirectory(world, host);
  server.cpuUs += machineProfile(server.machine).fsyncUs * 2 + diskOf(world, host).addedSyncUs * 2;
  return true;
}

/** Deletes what a rewrite has made needless. Source: aof.c, aofDelHistoryFiles. */
export function delHistoryFiles(world: World, server: ServerState): void {
  const aof = aofOf(server);
  const { history } = aof.manifest;
  if (history.length === 0 || configBool(server, 'aof-disable-auto-gc')) return;
  for (const { name } of history) {
    log(world, server, 'notice', `Removing the history file ${name} in the background`);
    removeFile(world, hostOfServer(world, server), aofPath(server, name));
  }
  aof.manifest = { ...aof.manifest, history: [] };
  persistAofManifest(world, server, aof.manifest);
}
