/** Lines of `redis-cli --cluster` and of its like, as one would type them. */
import { MOVE_SLOTS } from '../../protocol/isOperatorLine.ts';
import type { NodeCard } from '../../protocol/Summary.ts';
import type { SlotTransfer } from '../../protocol/SlotMigration.ts';

type Place = Pick<NodeCard, 'ip' | 'port'>;

function redisCli(subcommand: string, { ip, port }: Place, ...options: string[]): string[] {
  return ['redis-cli', '--cluster', subcommand, `${ip}:${port}`, ...options];
}

/** Moves the lowest slots of one master. */
export function reshardLine(
  source: Pick<NodeCard, 'ip' | 'port' | 'id'>,
  target: Pick<NodeCard, 'id'>,
  count: number,
): string[] {
  const ends = ['--cluster-from', source.id, '--cluster-to', target.id];
  return redisCli('reshard', source, ...ends, '--cluster-slots', String(count), '--cluster-yes');
}

/** Moves any slots. */
export function moveSlotsLine(
  known: Place,
  target: Pick<NodeCard, 'id'>,
  transfers: readonly SlotTransfer[],
): string[] {
  const ranges = transfers.map(({ first, last }) =>
    first === last ? `${first}` : `${first}-${last}`,
  );
  return [MOVE_SLOTS, `${known.ip}:${known.port}`, target.id, ...ranges];
}

/** Gives every master the same number of slots, those that have none included. */
export function rebalanceLine(known: Place): string[] {
  return redisCli('rebalance', known, '--cluster-use-empty-masters');
}

/** Gives the slots of one master to the others. */
export function emptyLine(known: Place, { id }: Pick<NodeCard, 'id'>): string[] {
  return redisCli('rebalance', known, '--cluster-weight', `${id}=0`);
}

/** Everybody forgets the node, which owns no slots any more. */
export function delNodeLine(known: Place, { id }: Pick<NodeCard, 'id'>): string[] {
  return [...redisCli('del-node', known), id];
}

export function fixLine(known: Place): string[] {
  return redisCli('fix', known);
}
