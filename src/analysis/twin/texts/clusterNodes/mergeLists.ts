/** Builds one list of nodes from all the lists of a cluster. `listDifferences.ts` reports where they differ. */
import type { SlotRange } from '../../../../model/protocol/RunSetup.ts';
import { joinRanges, slotsIn } from '../../../../model/protocol/slotRanges.ts';
import { isLocalLine } from './loopbackNodes.ts';
import type { NodeLine } from './NodeLine.ts';
import { isOlder, type NodeList } from './NodeList.ts';
import { slotOwners } from './slotOwners.ts';

/** @param ranked the lists of one cluster. The first decides, and the others fill its gaps. */
export function mergeLists(ranked: readonly NodeList[]): readonly NodeLine[] {
  const [best, ...rest] = ranked;
  if (best === undefined) return [];
  const others = rest.filter((list) => !isOlder(list, best));
  if (rest.length === 0) return best.nodes;
  const byId = new Map(best.nodes.map((node) => [node.id, node]));
  const claims: NodeLine[] = [];
  for (const { nodes, own, epoch } of others)
    for (const node of nodes) {
      const isNew = !byId.has(node.id) && !node.flags.has('handshake');
      const flags = node.flags.has('myself') && new Set([...node.flags].filter(isNotMyself));
      if (isNew) byId.set(node.id, { ...node, slots: [], ...(flags && { flags }) });
      if (isNew || (node === own && epoch !== null)) claims.push(node);
    }
  const nodes = [...byId.values()].map((node) => (node === best.own ? located(node, rest) : node));
  return withClaims(nodes, claims, best.epoch !== null);
}

function isNotMyself(flag: string): boolean {
  return flag !== 'myself';
}

/** A node may not know its own address, which the lists of the other nodes show. */
function located(own: NodeLine, others: readonly NodeList[]): NodeLine {
  if (own.ip !== '' && !isLocalLine(own)) return own;
  const seen = others
    .flatMap(({ nodes }) => nodes)
    .find((node) => node.id === own.id && node.ip !== '' && !isLocalLine(node));
  return seen === undefined ? own : { ...own, ip: seen.ip };
}

/** As in Redis, a master gets a slot that it claims if the slot has no owner, or one with a lower epoch. */
function withClaims(
  nodes: readonly NodeLine[],
  claims: readonly NodeLine[],
  hasEpochs: boolean,
): readonly NodeLine[] {
  const masters = new Set(nodes.flatMap(({ id, flags }) => (flags.has('slave') ? [] : id)));
  const owners = slotOwners(nodes);
  const changed = new Set<string | undefined>();
  for (const claim of claims.filter(({ id }) => masters.has(id)))
    for (const slot of slotsIn(claim.slots)) {
      const owner = owners[slot];
      if (owner && (owner.id === claim.id || !hasEpochs || owner.epoch >= claim.epoch)) continue;
      changed.add(owner?.id).add(claim.id);
      owners[slot] = claim;
    }
  if (changed.size === 0) return nodes;
  const slots = Map.groupBy(owners.keys(), (slot) => owners[slot]?.id);
  const rangesOf = (id: string): readonly SlotRange[] =>
    joinRanges((slots.get(id) ?? []).map((slot) => [slot, slot]));
  return nodes.map((node) => (changed.has(node.id) ? { ...node, slots: rangesOf(node.id) } : node));
}
