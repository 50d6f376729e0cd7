/** Describes one migration from the state of its nodes and of the clients. Has no side effects. */
import type {
  MigrationKey,
  MigrationNode,
  MigrationView,
} from '../../../../model/protocol/MigrationView.ts';
import type { TracePast } from '../../../../model/protocol/TracePast.ts';
import { countKeysInRanges } from '../../cluster/atomic/slotRanges.ts';
import { database } from '../../database/keyspaceSlice.ts';
import { countKeysInSlot, keysInSlot } from '../../database/slotKeys.ts';
import type { World } from '../../kernel/World.ts';
import { clusterAt } from '../../topology/identity.ts';
import { readable } from '../keys/valueText.ts';
import { slotSides } from '../openSlots.ts';
import { chooseMigration, type ChosenMigration } from './chooseMigration.ts';
import { clientMap } from '../cachedMaps.ts';
import { latestRequest } from './latestRequest.ts';

const KEYS_MAX = 5;

/** @param slot -1 for the latest migration */
export function migrationView(world: World, past: TracePast, slot: number): MigrationView | null {
  const chosen = chooseMigration(world, past, slot);
  if (chosen === null) return null;
  const { source, target, ranges, openedAtUs } = chosen;
  return {
    ...chosen,
    source: describeNode(world, source, chosen),
    target: describeNode(world, target, chosen),
    others: slotSides(world, chosen.slot)
      .filter(({ node }) => node !== source && node !== target)
      .map(({ node }) => describeNode(world, node, chosen)),
    keys: sampleKeys(world, chosen),
    clientMap: clientMap(world),
    request: latestRequest(world, ranges, openedAtUs),
  };
}

function describeNode(
  world: World,
  node: number,
  { slot, ranges }: ChosenMigration,
): MigrationNode {
  const server = world.servers[node];
  const cluster = server ? clusterAt(world, node) : null;
  if (!server || cluster === null)
    return { node, role: 'down', mark: null, isOwner: false, keyCount: 0 };
  const importing = cluster.importingFrom.has(slot) ? 'importing' : null;
  return {
    node,
    role: server.isReplica ? 'replica' : 'master',
    mark: cluster.migratingTo.has(slot) ? 'migrating' : importing,
    isOwner: cluster.owner[slot] === cluster.myself,
    keyCount: countKeysInRanges(server, ranges),
  };
}

/** Takes keys from both nodes in turn. The copies of an atomic migration follow the source's keys. */
function sampleKeys(world: World, chosen: ChosenMigration): readonly MigrationKey[] {
  const { source, target, atomic } = chosen;
  const ofSource = firstKeys(world, source, chosen);
  const ofTarget = firstKeys(world, target, chosen);
  const mixed = atomic ? ofSource : ofSource.flatMap((key, at) => [key, ofTarget[at] ?? key]);
  const has = (node: number, key: string): boolean => {
    const server = world.servers[node];
    return server ? database(server, 0).get(key) !== undefined : false;
  };
  return [...new Set([...mixed, ...ofTarget])]
    .slice(0, KEYS_MAX)
    .toSorted()
    .map((key) => ({
      name: readable(key),
      isOnSource: has(source, key),
      isOnTarget: has(target, key),
    }));
}

function firstKeys(world: World, node: number, { ranges }: ChosenMigration): readonly string[] {
  const server = world.servers[node];
  const keys: string[] = [];
  if (!server) return keys;
  for (const [first, last] of ranges)
    for (let slot = first; slot <= last && keys.length < KEYS_MAX; slot++)
      if (countKeysInSlot(server, slot) > 0)
        keys.push(...keysInSlot(server, slot, KEYS_MAX - keys.length));
  return keys;
}
