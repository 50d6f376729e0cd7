/** Everything that the mesh says about one moment of a run, apart from the messages. */
import type { Card } from '../cards/CardsModel.ts';
import type { MeterModel } from '../cards/marks/MarkModels.ts';
import type { Phrase } from '../cards/Phrase.ts';
import type { FocusedSuspect } from '../cards/messages/narrowNews.ts';

export interface MeshNode extends Pick<
  Card,
  'node' | 'name' | 'shard' | 'look' | 'ring' | 'isSubject'
> {
  readonly role: Phrase;
  /** The state of a process that is not running, such as "killed". */
  readonly fault: Phrase | null;
  readonly isSentinel: boolean;
  readonly isPaused: boolean;
  readonly hasEnded: boolean;
}

/** One direction of a link. */
export interface MeshLinkEnd {
  readonly node: number;
  /** Whether this node knows the other one. */
  readonly knows: boolean;
  /** Whether this node waits for an overdue reply. */
  readonly waits: boolean;
  /** Whether the network drops the packets to this node. */
  readonly isCutOff: boolean;
  readonly hasEnded: boolean;
}

export interface MeshLink {
  readonly ends: readonly [MeshLinkEnd, MeshLinkEnd];
  /** A server does not know the Sentinels that monitor it, so their link never has an arrow. */
  readonly isMonitoring: boolean;
  /** Whether it has added latency or packet loss that no `MeshSiteLink` shows. */
  readonly isImpaired: boolean;
  /** Whether its ends are on different sides, so that the partition's line stands for it. */
  readonly isAcrossPartition: boolean;
}

/** The nodes of one site that are on one side. */
export interface MeshSite {
  /** One-based. */
  readonly number: number;
  readonly nodes: readonly number[];
  readonly name: Phrase;
  /** The count of its masters or Sentinels, unless there is a partition. */
  readonly details: readonly Phrase[];
}

export interface MeshSide {
  readonly nodes: readonly number[];
  /** Empty if the run has no sites. */
  readonly sites: readonly MeshSite[];
  /** Whether it has a majority, and then the details. Empty without a partition. */
  readonly heading: readonly Phrase[];
  /** Whether its masters accept writes. Null without a partition. */
  readonly writes: Phrase | null;
}

/** Added latency or packet loss on all links between some sites. */
export interface MeshSiteLink {
  readonly says: Phrase;
  /** The two nodes of one of these links. */
  readonly ends: readonly [number, number];
}

export interface MeshModel {
  /** In the order in which they stand. */
  readonly nodes: readonly MeshNode[];
  /** The pairs of which at least one node knows the other, or between which there is a network fault. */
  readonly links: readonly MeshLink[];
  /** The sides of the network partition, or a single side with all nodes. */
  readonly sides: readonly MeshSide[];
  readonly siteLinks: readonly MeshSiteLink[];
  readonly meters: readonly MeterModel[];
  /** Present while several nodes are suspected. */
  readonly subject?: FocusedSuspect | undefined;
  /** While some running nodes have not met, the pairs that know each other among all pairs. */
  readonly pairs: { readonly known: number; readonly all: number } | null;
}
