/**
 * Reads the AOF manifest at every start, even if `appendonly` is off. If the AOF is enabled later,
 * its new files continue the manifest's sequence numbers. The old files are then marked as history
 * files and eventually deleted.
 *
 * Source: redis 7.0.15, aof.c, aofLoadManifestFromDisk.
 */
import { readFile } from '../../disk/Disk.ts';
import type { World } from '../../kernel/World.ts';
import type { ServerState } from '../../server/ServerState.ts';
import { exitWithLog } from '../rawRdb.ts';
import { aofOf, hostOfServer } from './AofState.ts';
import { aofPath, isRaw, manifestName } from './aofFiles.ts';
import { manifestFault } from './damage.ts';
import { loadManifestFromFile } from './manifest.ts';

/**
 * Reads the AOF manifest. Source: aof.c, aofLoadManifestFromDisk.
 *
 * @returns false if the manifest is corrupt and the server has exited
 */
export function loadManifestFromDisk(world: World, server: ServerState): boolean {
  const path = aofPath(server, manifestName(server));
  const file = readFile(world, hostOfServer(world, server), path);
  if (file === null || !isRaw(file.shared)) return true;
  const manifest = loadManifestFromFile(file.shared.text);
  if ('fault' in manifest) {
    exitWithLog(world, server, manifestFault(manifest));
    return false;
  }
  aofOf(server).manifest = manifest;
  return true;
}
