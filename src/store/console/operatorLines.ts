/** Builds command lines for `redis-cli --cluster` and similar tools, as a user would type them. */
import { MOVE_SLOTS } from '../../protocol/isOperatorLine.ts';
import type { NodeCard } from '../../protocol/Summary.ts';
import type { SlotTransfer } from '../../protocol/SlotMigration.ts';

type Place = Pick<NodeCard, 'ip' | 'port'>;

function redisCli(subcommand: string, { ip, port }: Place, ...options: string[]): string[] {
  return ['redis-cli', '--cluster', subcommand, `${ip}:${port}`, ...options];
}

/** Returns the command that moves a master's lowest-numbered slots to another master. */
export function reshardLine(
  source: Pick<NodeCard, 'ip' | 'port' | 'id'>,
  target: Pick<NodeCard, 'id'>,
  count: number,
): string[] {
  const ends = ['--cluster-from', source.id, '--cluster-to', target.id];
  return redisCli('reshard', source, ...ends, '--cluster-slots', String(count), '--cluster-yes');
}

/** Returns the command that moves arbitrary slot ranges. */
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

/** Returns the command that balances slots evenly across all masters, including empty ones. */
export function rebalanceLine(known: Place): string[] {
  return redisCli('rebalance', known, '--cluster-use-empty-masters');
}

/** Returns the command that moves all slots of one master to the other masters. */
export function emptyLine(known: Place, { id }: Pick<NodeCard, 'id'>): string[] {
  return redisCli('rebalance', known, '--cluster-weight', `${id}=0`);
}

/** Returns the command that removes a node from the cluster. The node must not own any slots. */
export function delNodeLine(known: Place, { id }: Pick<NodeCard, 'id'>): string[] {
  return [...redisCli('del-node', known), id];
}

export function fixLine(known: Place): string[] {
  return redisCli('fix', known);
}
