/** Decides which history of writes each node of a shard shows. */
import { holdsData } from '../../../protocol/deployment.ts';
import type { WriteRow } from '../../../protocol/LastWrites.ts';
import type { World } from '../../kernel/World.ts';
import { commonPosition } from '../../ledger/Lineage.ts';
import { hasOwnWrites, positionOf } from '../../ledger/positions.ts';
import type { WriteLog } from '../../ledger/WriteLog.ts';
import type { WriteSpan } from '../../ledger/WriteSpan.ts';
import { dataShardOf, topMasterOf } from '../../topology/dataShardOf.ts';
import { everyNode } from '../../topology/identity.ts';

export interface History extends Pick<WriteRow, 'node' | 'kind'> {
  /** The position of the node's data in the write log. */
  readonly position: number;
  /** The position at which the history that the row shows ends. */
  readonly tip: number;
}

export function nodeHistories(world: World, shard: number): readonly History[] {
  const { log } = world.ledger;
  const members = everyNode(world).filter(
    (node) => holdsData(world.processes[node]) && dataShardOf(world, node) === shard,
  );
  const masters = members.filter((node) => kindOf(world, node) === 'master');
  const tips = masters.map((node) => positionOf(world, node)).toSorted((a, b) => b - a);
  return members.map((node) => {
    const kind = kindOf(world, node);
    const position = positionOf(world, node);
    const master = topMasterOf(world, node);
    // Only a running replica is waiting for further writes.
    const leaders = kind === 'replica' ? [positionOf(world, master), ...tips] : [];
    const followed = leaders.find((tip) => !hasOwnWrites(log, position, tip));
    return { node, kind, position, tip: followed ?? position };
  });
}

/** The history of the newest unsafe writes that no node's history contains, if there are any. */
export function discardedHistory(
  { ledger: { log }, servers }: World,
  histories: readonly History[],
  spans: readonly WriteSpan[],
): readonly History[] {
  const span = spans
    .toSorted((a, b) => b.last - a.last)
    .find(({ last }) => !histories.some(({ tip }) => log.holds(tip, last)));
  if (span === undefined) return [];
  const node = log.history(span.history).process;
  const locals = servers[node]?.provenance.localPositions ?? [];
  const kind = locals.some((local) => log.holds(local, span.last)) ? 'local' : 'discarded';
  return [{ node, kind, position: span.last, tip: span.last }];
}

/**
 * The newest entry at which a history parts from another one, or null. Two histories fork if each
 * has a write that the other lacks, or belongs to a running master and so can get one. Histories
 * that have no entry in common, as after a restart without data, do not fork.
 */
export function forkOf(log: WriteLog, { tip }: History, all: readonly History[]): number | null {
  const departs = (one: number, other: number): boolean =>
    hasOwnWrites(log, one, other) || all.some((row) => row.kind === 'master' && row.tip === one);
  const forks = all
    .filter((other) => hasOwnWrites(log, tip, other.tip) || hasOwnWrites(log, other.tip, tip))
    .filter((other) => departs(tip, other.tip) && departs(other.tip, tip))
    .map((other) => commonPosition(log, tip, other.tip));
  return Math.max(0, ...forks) || null;
}

function kindOf({ servers }: World, node: number): History['kind'] {
  const server = servers[node];
  return !server ? 'down' : server.isReplica ? 'replica' : 'master';
}
