/**
 * Sends SLAVEOF to a node. The same transaction rewrites the node's configuration and disconnects
 * its clients, so that they look up the master again.
 *
 * The replies are ignored, and the Sentinel sees the result in the next INFO. Source: redis 7.0.15,
 * sentinel.c, sentinelSendSlaveOf. Rule SF4 in sentinel/SPEC.md.
 */
import { asCommand } from '../server/Command.ts';
import { announceAddress, type Address } from './addresses.ts';
import { ask, instanceMapCommand, Tag } from './links.ts';
import type { Node, Sentinel } from './SentinelState.ts';

/**
 * Source: sentinel.c, sentinelSendSlaveOf.
 *
 * @returns whether the command was sent
 */
export function sendSlaveOf(me: Sentinel, node: Node, to: Address | null): boolean {
  if (node.link.commands < 0) return false;
  const where = to === null ? ['NO', 'ONE'] : [announceAddress(me.state, to), String(to.port)];
  const orders: readonly (readonly [string, ...string[]])[] = [
    ['MULTI'],
    ['SLAVEOF', ...where],
    ['CONFIG', 'REWRITE'],
    ['CLIENT', 'KILL', 'TYPE', 'normal'],
    ['CLIENT', 'KILL', 'TYPE', 'pubsub'],
    ['EXEC'],
  ];
  for (const [command, ...words] of orders)
    ask(me, node, asCommand([instanceMapCommand(node, command), ...words]), Tag.ignored);
  return true;
}
