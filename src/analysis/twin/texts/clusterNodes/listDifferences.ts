/** Compares the node lists of one cluster with the most reliable of them. */
import type { SlotRange } from '../../../../model/protocol/RunSetup.ts';
import { isDown, type NodeLine } from './NodeLine.ts';
import { isOlder, type NodeList } from './NodeList.ts';
import { slotOwners, type SlotOwners } from './slotOwners.ts';

/** A node list's entry for the slots or the node being compared. `node` is undefined if the list has no such entry. */
export interface ListStatement {
  readonly list: NodeList;
  readonly node: NodeLine | undefined;
}

export interface ListDifference {
  readonly aspect: 'slots' | 'role' | 'member';
  readonly reference: ListStatement;
  readonly other: ListStatement;
  readonly slots: readonly SlotRange[];
  /** Whether a higher config epoch, or the line of the node concerned, shows which list is right. */
  readonly isDecided: boolean;
}

/**
 * @param ranked the lists of one cluster, the most reliable one first
 * @param areWhole false if a list lacks a line that could not be read
 */
export function listDifferences(
  ranked: readonly NodeList[],
  areWhole: boolean,
): readonly ListDifference[] {
  const reference =
    ranked.find(({ epoch, isExcerpt }) => epoch !== null && !isExcerpt) ?? ranked[0];
  if (reference === undefined || ranked.length < 2) return [];
  const owners = slotOwners(reference.nodes);
  const writers = new Set(ranked.flatMap(({ own, epoch }) => (epoch !== null && own?.id) || []));
  return ranked
    .filter((list) => list !== reference)
    .flatMap((list) => {
      const pair = new ListPair(reference, list, areWhole);
      return [
        ...pair.compareSlots(owners),
        ...pair.compareRoles(writers),
        ...pair.compareMembers(),
      ];
    });
}

/** Whether a twin that follows one of the two lists could have other results than the cluster. */
export function isUndecided({ isDecided, aspect, reference, other }: ListDifference): boolean {
  const node = reference.node ?? other.node;
  const isLeftOver = aspect === 'member' && node && isDown(node) && node.slots.length === 0;
  return !isDecided && !isLeftOver;
}

class ListPair {
  readonly #reference: NodeList;
  readonly #other: NodeList;
  readonly #areWhole: boolean;
  readonly #inReference: ReadonlyMap<string, NodeLine>;
  readonly #inOther: ReadonlyMap<string, NodeLine>;

  constructor(reference: NodeList, other: NodeList, areWhole: boolean) {
    this.#reference = reference;
    this.#other = other;
    this.#areWhole = areWhole;
    this.#inReference = membersById(reference);
    this.#inOther = membersById(other);
  }

  compareSlots(owners: SlotOwners): readonly ListDifference[] {
    const theirOwners = slotOwners(this.#other.nodes);
    const found = new Map<string, [number, number][]>();
    const differences: ListDifference[] = [];
    for (let slot = 0; slot < owners.length; slot++) {
      const ours = owners[slot];
      const theirs = theirOwners[slot];
      if (ours?.id === theirs?.id) continue;
      if (ours && !theirs && !this.#wouldShow(this.#other, this.#inOther, ours)) continue;
      if (theirs && !ours && !this.#wouldShow(this.#reference, this.#inReference, theirs)) continue;
      const key = `${ours?.id} ${theirs?.id}`;
      const ranges = found.get(key) ?? [];
      const last = ranges.at(-1);
      if (last?.[1] === slot - 1) last[1] = slot;
      else ranges.push([slot, slot]);
      if (last !== undefined) continue;
      found.set(key, ranges);
      differences.push({ ...this.#differ('slots', ours, theirs), slots: ranges });
    }
    return differences;
  }

  /** @param writers the IDs of the nodes whose own lines are known */
  compareRoles(writers: ReadonlySet<string>): readonly ListDifference[] {
    return [...this.#inOther.values()].flatMap((theirs) => {
      const ours = this.#inReference.get(theirs.id);
      if (ours === undefined || !hasRole(ours) || !hasRole(theirs) || ours.master === theirs.master)
        return [];
      const found = this.#differ('role', ours, theirs);
      const isOwnChoice = writers.has(ours.id) && ours.slots.length + theirs.slots.length === 0;
      return [{ ...found, isDecided: found.isDecided || isOwnChoice }];
    });
  }

  compareMembers(): readonly ListDifference[] {
    const lackedBy = (list: NodeList, own: ReadonlyMap<string, NodeLine>) => (node: NodeLine) =>
      this.#areWhole && !own.has(node.id) && wouldList(list, node);
    const ours = [...this.#inReference.values()].filter(lackedBy(this.#other, this.#inOther));
    const theirs = [...this.#inOther.values()].filter(lackedBy(this.#reference, this.#inReference));
    return [
      ...ours.map((node) => this.#differ('member', node, undefined)),
      ...theirs.map((node) => this.#differ('member', undefined, node)),
    ];
  }

  /** A list that lacks the owner's line says nothing about its slots, unless it is a list of the slots. */
  #wouldShow(list: NodeList, members: ReadonlyMap<string, NodeLine>, owner: NodeLine): boolean {
    return members.has(owner.id) || (list.kind === 'clusterSlots' && !isDown(owner));
  }

  #differ(aspect: ListDifference['aspect'], ours?: NodeLine, theirs?: NodeLine): ListDifference {
    const master = this.#inReference.get(ours?.master ?? '');
    const epoch = Math.max(ours?.epoch ?? 0, master?.epoch ?? 0);
    // An epoch shows when a node got its slots or its role, but not when it joined or left.
    const isNewer = aspect !== 'member' && epoch > (this.#other.epoch ?? 0);
    return {
      aspect,
      reference: { list: this.#reference, node: ours },
      other: { list: this.#other, node: theirs },
      slots: [],
      isDecided: isOlder(this.#other, this.#reference) && isNewer,
    };
  }
}

/** A node in a handshake has a temporary ID. */
function membersById({ nodes }: NodeList): ReadonlyMap<string, NodeLine> {
  return new Map(nodes.flatMap((node) => (node.flags.has('handshake') ? [] : [[node.id, node]])));
}

/** A list shows a replica without a master until its node has heard of that master. */
function hasRole({ master, flags }: NodeLine): boolean {
  return master !== null || flags.has('master');
}

/** CLUSTER SLOTS, which has no offsets, omits many nodes without slots, and `--cluster check` those that are down. */
function wouldList({ kind, isExcerpt, nodes }: NodeList, node: NodeLine): boolean {
  if (kind === 'clusterNodes') return !isExcerpt;
  return !isDown(node) && (kind === 'clusterCheck' || nodes[0]?.offset !== undefined);
}
