/** The names and other details of a run that the headline's sentences need. */
import { isMasterUp, type HeadlineNode } from '../../analysis/headline/headlineNodes.ts';
import type { Access } from '../../protocol/Availability.ts';
import { nameAt } from '../../protocol/deployment.ts';
import { ProcessState } from '../../protocol/Frame.ts';
import type { SlotRange } from '../../protocol/SlotOwnership.ts';
import type { RunSummary } from '../../protocol/Summary.ts';

/** A sentence leaves out a detail whose field is absent. */
export interface Cast {
  readonly nameOf: (node: number) => string;
  /** Returns the slots that a node owns. */
  readonly slotsOf?: (node: number) => readonly SlotRange[];
  /** Returns another running master of a node's shard, or -1. */
  readonly successorOf?: (node: number) => number;
  readonly isPaused?: (node: number) => boolean;
  /** Returns the running Cluster masters that own no slots. */
  readonly slotlessMasters?: () => readonly number[];
  readonly shardLetters?: readonly string[];
  readonly isCluster?: boolean;
  readonly judgedBy?: Access;
  /** Whether there are simulated clients, and whether they use a hard-coded master address. */
  readonly hasClients?: boolean;
  readonly hasFixedAddress?: boolean;
}

export function castOf(summary: RunSummary | null, nodes: readonly HeadlineNode[]): Cast {
  const cards = summary?.nodes ?? [];
  const nameOf = (node: number): string => nameAt(cards, node);
  if (summary === null) return { nameOf };
  const { slots, shards, availability, clients } = summary;
  return {
    nameOf,
    slotsOf: (node) => slots?.ranges.filter(({ owner }) => owner === node) ?? [],
    successorOf: (node) =>
      nodes.findIndex((one, at) => isMasterUp(one) && cards[at]?.shard === cards[node]?.shard),
    isPaused: (node) => nodes[node]?.state === ProcessState.paused,
    slotlessMasters: () =>
      nodes.flatMap((one, at) => (isMasterUp(one) && one.slots === 0 ? at : [])),
    shardLetters: shards.map(({ letter }) => letter),
    isCluster: slots !== undefined,
    judgedBy: availability.judgedBy,
    hasClients: clients.clients > 0,
    hasFixedAddress: clients.hasFixedAddress && slots === undefined,
  };
}
