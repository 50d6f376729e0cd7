/**
 * redis.conf as written by CONFIG REWRITE. After a restart, the values in this file take precedence
 * over the configuration in the simulation's setup.
 *
 * Source: redis 7.0.15, config.c, rewriteConfig, rewriteConfigOverwriteFile (write, fsync, rename,
 * fsync of the directory).
 */
import { diskOf, pathOf, readFile, syncDirectory, syncFile, writeFile } from '../disk/Disk.ts';
import type { Process } from '../kernel/Process.ts';
import type { World } from '../kernel/World.ts';
import { findConfig } from './config.ts';
import { kitOf } from './kit.ts';
import { tablesOf } from './tables.ts';
import { log, type ServerState } from './ServerState.ts';

export const CONFIG_FILE = 'redis.conf';

/** The directives from the last rewrite, or none if the file was never rewritten. */
export function savedConfig(world: World, process: Process): Readonly<Record<string, string>> {
  const file = readFile(world, process.host, pathOf(process.index, CONFIG_FILE));
  return (file?.shared ?? {}) as Readonly<Record<string, string>>;
}

/** Changes directives in the rewritten file, if there is one, as a start-up script does. */
export function amendSavedConfig(
  world: World,
  process: Process,
  changes: Readonly<Record<string, string>>,
): void {
  const path = pathOf(process.index, CONFIG_FILE);
  const file = readFile(world, process.host, path);
  if (file === null) return;
  const shared = { ...savedConfig(world, process), ...changes };
  writeFile(world, process.host, path, { bytes: file.bytes, shared });
  syncFile(world, process.host, path);
}

/** Writes all directives. Returns false if the disk is full. */
export function saveConfig(world: World, server: ServerState): boolean {
  const { host } = world.processes[server.process] as Process;
  const path = pathOf(server.process, CONFIG_FILE);
  for (const extension of kitOf(server).extensions) extension.beforeConfigSaved?.(server);
  const shared = { ...Object.fromEntries(server.config), ...server.fileLines };
  // Omit `replicaof` in Cluster mode, where the replication topology is stored in nodes.conf.
  if (server.config.get('cluster-enabled') === 'yes') delete shared['replicaof'];
  if (!writeFile(world, host, path, { bytes: fileBytes(server), shared })) {
    const text = 'Failed after writing (0) bytes to tmp config file (No space left on device)';
    log(world, server, 'warning', text);
    return false;
  }
  syncFile(world, host, path);
  syncDirectory(world, host);
  server.cpuUs += diskOf(world, host).addedSyncUs * 2;
  return true;
}

/**
 * The size of the rewritten file, which has one line for each directive that differs from its
 * default.
 */
function fileBytes(server: ServerState): number {
  const { configs } = tablesOf(server);
  let bytes = 0;
  for (const [name, value] of server.config)
    if (findConfig(configs, name)?.initial !== value) bytes += name.length + value.length + 2;
  for (const [name, value] of Object.entries(server.fileLines))
    bytes += name.length + value.length + 2;
  return bytes;
}
