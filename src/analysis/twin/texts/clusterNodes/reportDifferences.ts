/** Turns the differences between node lists into problems that name what each list says. */
import type { SlotRange } from '../../../../model/protocol/RunSetup.ts';
import { slotsIn } from '../../../../model/protocol/slotRanges.ts';
import { shortList } from '../shortList.ts';
import { about, fact, type Fact, type SourceFacts } from '../TextReading.ts';
import { addressOf, addressText } from '../topology/ReportedAddress.ts';
import type { ListDifference, ListStatement } from './listDifferences.ts';
import { ID_CHARS, type NodeLine } from './NodeLine.ts';
import type { NodeList } from './NodeList.ts';

/** One cause can make many nodes differ, and the first few show it. */
const REPORTED_MAX = 4;

type Same = readonly [ListDifference, ...ListDifference[]];

/** @param nodes the merged list, which has the best address of each node */
export function reportDifferences(
  differences: readonly ListDifference[],
  nodes: readonly NodeLine[],
): readonly SourceFacts[] {
  const names = new ListNames(nodes, differences);
  const owners = new Set(differences.filter(({ aspect }) => aspect === 'slots').flatMap(idsOf));
  // A failover also changes the roles in its shard, which need no finding of their own.
  const isOfFailover = ({ aspect, isDecided, reference: { node } }: ListDifference): boolean =>
    aspect === 'role' && isDecided && owners.has(node?.master ?? node?.id);
  const shown = differences.filter((one) => !isOfFailover(one));
  return (['slots', 'role', 'member'] as const).flatMap((aspect) => {
    const own = shown.filter((one) => one.aspect === aspect);
    const sorted = own.toSorted((a, b) => Number(a.isDecided) - Number(b.isDecided));
    return [...Map.groupBy(sorted, keyOf).values()]
      .slice(0, REPORTED_MAX)
      .flatMap(([first, ...rest]) => (first ? report([first, ...rest], names) : []));
  });
}

function idsOf({ reference, other }: ListDifference): readonly (string | undefined)[] {
  return [reference, other].flatMap(({ node }) => node?.id ?? []);
}

/** Lists that say the same share a finding, and so do all the nodes that one list lacks. */
function keyOf({ aspect, reference, other, slots, isDecided }: ListDifference): unknown {
  if (aspect === 'member') return reference.node ? other.list : reference.list;
  const { id, master } = other.node ?? {};
  return JSON.stringify([reference.node?.id, id, master, slots, isDecided]);
}

function report(same: Same, names: ListNames): SourceFacts {
  const [difference] = same;
  const { aspect, reference, other, isDecided } = difference;
  // The sentences begin with the list that has an owner, a master or the node.
  const isSwapped = aspect === 'role' ? !reference.node?.master : reference.node === undefined;
  const [first, second] = isSwapped ? [other, reference] : [reference, other];
  const nameLists = (side: ListStatement): string =>
    shortList(same.map((one) => names.ofList((side === other ? one.other : one.reference).list)));
  const { code, params, subject } = describe(same, first, second, names);
  const all = { ...params, first: nameLists(first), second: nameLists(second) };
  const found = isConflict(difference)
    ? fact('infoSlotConflict', { ...all, words: code, fix: 'infoSlotConflict' }, 'error')
    : isDecided
      ? fact('infoOlderList', { ...all, words: code, fix: 'infoOlderList' }, 'warning')
      : fact(code, all, 'warning');
  const line = (other.node ?? other.list.own)?.line;
  return { source: other.list.source, facts: [about(found, subject, line)] };
}

function describe(
  same: Same,
  { node }: ListStatement,
  { node: rival, list }: ListStatement,
  names: ListNames,
): Fact {
  const [{ aspect, slots }] = same;
  const address = names.ofNode(node?.id);
  if (aspect === 'member') {
    const nodes = shortList(same.flatMap(idsOf).map((id) => names.withId(id)));
    return about(fact('unknownMembers', { nodes }), names.ofWriter(list));
  }
  if (aspect === 'role') {
    const other = rival?.master ? { rival: names.ofNode(rival.master) } : { variant: 'master' };
    const params = { address, master: names.ofNode(node?.master), ...other };
    return about(fact('unknownNodeRole', params), address);
  }
  const params = {
    count: slotsIn(slots).length,
    slots: shortList(slots.map(rangeText)),
    slot: String(slots[0]?.[0]),
    owner: address,
    ...(rival ? { rival: names.ofNode(rival.id) } : { variant: 'none' }),
  };
  return about(fact('unknownSlotOwner', params), params.slot);
}

/** Two masters that each claim a slot with the same epoch are in conflict, whenever their lists were taken. */
function isConflict({ aspect, reference, other }: ListDifference): boolean {
  const isOwnClaim = ({ list, node }: ListStatement): boolean =>
    node !== undefined && node === list.own && list.epoch !== null;
  const areOwnClaims = aspect === 'slots' && isOwnClaim(reference) && isOwnClaim(other);
  return areOwnClaims && reference.node?.epoch === other.node?.epoch;
}

function rangeText(range: SlotRange): string {
  return [...new Set(range)].join('-');
}

class ListNames {
  readonly #addresses: ReadonlyMap<string | null | undefined, string | null>;

  constructor(nodes: readonly NodeLine[], differences: readonly ListDifference[]) {
    const lines = differences.flatMap(({ other }) => other.node ?? []);
    this.#addresses = new Map(
      [...lines, ...nodes].map(({ id, ip, port }) => [id, addressText(addressOf(ip, `${port}`))]),
    );
  }

  ofNode(id: string | null | undefined): string {
    return this.#addresses.get(id) ?? id?.slice(0, ID_CHARS) ?? '?';
  }

  /** A node that was replaced can have the same address as its successor. */
  withId(id: string | undefined): string {
    return [...new Set([this.ofNode(id), id?.slice(0, ID_CHARS)])].join(' ');
  }

  ofWriter({ own, queried, source, nodes }: NodeList): string {
    const line = nodes[0]?.line;
    if (own !== undefined) return this.ofNode(own.id);
    return addressText(queried) ?? (line === undefined ? source : `${source}:${line}`);
  }

  ofList(list: NodeList): string {
    return `${formatOf(list)} (${this.ofWriter(list)})`;
  }
}

function formatOf({ kind, own, nodes }: NodeList): string {
  if (kind === 'clusterCheck') return '--cluster check';
  if (kind === 'clusterNodes') return own?.isFromFile ? 'nodes.conf' : 'CLUSTER NODES';
  return nodes[0]?.offset === undefined ? 'CLUSTER SLOTS' : 'CLUSTER SHARDS';
}
