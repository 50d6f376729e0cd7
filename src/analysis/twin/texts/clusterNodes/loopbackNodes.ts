/** Recognizes the nodes that a list has at a loopback address, although it has others at routable ones. */
import { addressOf, isLoopback } from '../topology/ReportedAddress.ts';
import type { NodeLine } from './NodeLine.ts';

export function isLocalLine({ ip }: NodeLine): boolean {
  return isLoopback(addressOf(ip, '').host);
}

/** Returns an empty list if every address is a loopback address, because the nodes then share one machine. */
export function findLoopbackNodes(nodes: readonly NodeLine[]): readonly NodeLine[] {
  const located = nodes.filter(
    ({ ip, flags }) =>
      addressOf(ip, '').host !== null && !flags.has('handshake') && !flags.has('noaddr'),
  );
  return located.every(isLocalLine) ? [] : located.filter(isLocalLine);
}

/** Returns the nodes whose machines are unknown. It is normal that only a node's own line has a loopback address. */
export function findUnlocatedNodes(nodes: readonly NodeLine[]): readonly NodeLine[] {
  const local = findLoopbackNodes(nodes);
  return local.every(({ flags }) => flags.has('myself')) ? [] : local;
}
