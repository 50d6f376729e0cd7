/** Everything that the picture says about one moment of a run, as plain data. */
import type { LaneShape } from '../../../charts/cards/CardsLayout.ts';
import type { CachedRange } from '../../../../model/protocol/ClientsSummary.ts';
import type { SlotSegment } from '../../../charts/slots/slotSegments.ts';
import type { TypedCommand, TypedKey, TypedNode } from '../../../../model/protocol/TypedData.ts';
import type { ColumnsModel } from '../bar/readColumns.ts';
import type { Phrase, Ranked } from './Phrase.ts';
import type { MeterModel, PileModel, RingModel } from './marks/MarkModels.ts';

/** The order in which statements get room on a card. */
export const Rank = {
  fact: 0,
  bars: 1,
  loss: 2,
  masterRole: 3,
  trouble: 4,
  election: 5,
  role: 6,
  data: 7,
  lag: 8,
  opinion: 9,
  warning: 10,
  example: 11,
  detail: 12,
  routine: 13,
  filler: 14,
} as const;

/** A line that does not fit becomes a badge if its rank is at most this. */
export const BADGE_RANK_MAX = Rank.warning;

/** A bar that shows how much of a server's CPU time or memory is in use. */
export interface GaugeLine {
  readonly kind: 'cpu' | 'memory';
  readonly rank: number;
  readonly phrase: Phrase;
  /** The parts of the bar, each as a share of its length. */
  readonly shares: readonly number[];
  /** The tooltip. */
  readonly detail: Phrase;
}

/** A node's keys as bars, on one scale for all nodes. */
export interface BarsLine {
  readonly kind: 'bars';
  readonly rank: number;
  readonly phrase: Phrase;
  readonly solid: number;
  /** The bars after the solid ones, which stand for the keys that a replica lacks. */
  readonly hollow: number;
  /** How many of the last solid bars stand for writes at risk. */
  readonly atRisk: number;
}

export type CardLine =
  | GaugeLine
  | {
      readonly kind: 'text' | 'opinion' | 'lost' | 'atRisk';
      readonly rank: number;
      readonly phrase: Phrase;
      /** The same statement in several lines, for a card that is too narrow for the phrase. */
      readonly wrapped?: readonly Phrase[];
    }
  | {
      readonly kind: 'lag';
      readonly rank: number;
      readonly phrase: Phrase;
      readonly detail: Phrase | null;
    }
  | BarsLine
  | {
      readonly kind: 'keys';
      readonly rank: number;
      readonly keys: readonly TypedKey[];
      /** The node's data file, if the values in it are shown beside those in memory. */
      readonly file?: TypedNode['file'];
      /** If set, a small card shows as many keys as fit, including this one. */
      readonly focus?: string;
      /** The keys whose values have a second line, because the card is narrow. */
      readonly wrappedKeys?: readonly string[];
      /** The number of keys, for a card without room for them. */
      readonly phrase: Phrase;
    };

/** The nodes with which a card's node cannot exchange packets, although no partition's line separates them. */
export interface CardCut {
  /** The direction of the dropped packets, as seen from the card's node. */
  readonly way: 'to' | 'from' | 'both';
  /** The kind of traffic that is dropped. Only a cluster has two kinds. */
  readonly plane: 'all' | 'bus' | 'data';
  /** The masters that own slots come first. */
  readonly peers: readonly number[];
  readonly says: Phrase;
}

export interface Card {
  readonly node: number;
  readonly name: string;
  /** The shard that gives the card its colour, or -1 for a Sentinel. */
  readonly shard: number;
  readonly look: 'master' | 'replica' | 'sentinel' | 'stopped';
  readonly role: Ranked;
  readonly badges: readonly Ranked[];
  /** From top to bottom. */
  readonly lines: readonly CardLine[];
  readonly ring?: RingModel;
  /** Present on a running master that rejects writes, or keeps them waiting. */
  readonly refusal?: Phrase;
  /** Present on the node whose failure the picture follows among several suspects. */
  readonly isSubject?: true;
  readonly cuts: readonly CardCut[];
}

/** `idle` has no slots or has not started, and `rejecting` has only masters that reject writes. */
export type LaneState = 'served' | 'noMaster' | 'rejecting' | 'idle';

export interface LaneModel extends LaneShape {
  /** Its state on each side of the partition. */
  readonly states: readonly LaneState[];
}

export interface Band {
  readonly nodes: readonly number[];
  /** Set for the region of a site: its side of the partition, or 0. */
  readonly side?: number;
  /** On a side of a partition, how many of all voters are running there. */
  readonly voters?: { readonly have: number; readonly all: number };
  /** The number of the site, if the band is a site's region. */
  readonly site?: number;
  /** The band's name, followed by what it has. Empty if the picture has only this band. */
  readonly heading: readonly Phrase[];
  /** The slot owners according to one node on this side of a partition, if they are known. */
  readonly view: Phrase | null;
}

export interface CardLink {
  /** A node, `CLIENT_END`, or an end from `charts/cards/clientEnds.ts`. */
  readonly from: number;
  readonly to: number;
  readonly kind:
    | 'client'
    | 'replication'
    | 'vote'
    | 'report'
    | 'migration'
    | 'redirect'
    | 'peer'
    | 'heartbeat'
    | 'monitor'
    | 'promotion'
    | 'lookup';
  /** `connecting` and `broken` carry nothing, and `impaired` has added latency or packet loss. */
  readonly state: 'up' | 'impaired' | 'connecting' | 'broken';
  /** Present if the link is broken because the network drops its packets. */
  readonly isCut?: true;
  readonly label?: Phrase;
  /** The link's share of the clients' requests, if the picture shows the load. */
  readonly share?: number;
  /** The progress of a full sync on a replication link. */
  readonly syncShare?: number;
  /** The shard of a replication link, or of the node to which a client's link leads. */
  readonly shard?: number;
}

export interface SlotsBar {
  readonly kind: 'slots';
  readonly columns: ColumnsModel;
  readonly segments: readonly (SlotSegment & { readonly shard: number; readonly says: Phrase })[];
  /** The slots that a migration has yet to move, with the shard of their target. */
  readonly moving: readonly {
    readonly first: number;
    readonly last: number;
    readonly shard: number;
  }[];
  readonly verdict: Phrase;
}

/** Outside Cluster, the bar says how the master is chosen. */
export interface MasterBar {
  readonly kind: 'master';
  readonly verdict: Phrase;
  /** The replica that the user may promote, or -1. */
  readonly successor: number;
}

/** The parts of the subject "load" that lie outside the cards. */
export interface LoadModel {
  readonly isScaleModel: boolean;
}

export interface MapRange extends CachedRange {
  /** The shard of the cached node, or -1. */
  readonly shard: number;
}

/** One instance of the clients. It has its own card if there are several. */
export interface InstanceModel {
  readonly isPaused: boolean;
  /** The number of its simulated clients. */
  readonly count: number;
  /** The slot map that it has cached, or null if it needs none. */
  readonly map: readonly MapRange[] | null;
  /** The only side of the partition that it reaches, or -1. */
  readonly band: number;
  readonly phrases: readonly Phrase[];
}

/** The layout options that follow from the parts that a lesson step shows. */
export interface Staging {
  readonly hasBar: boolean;
  /** Whether the learner's client, with its commands, takes the place of the clients. */
  readonly hasConsole: boolean;
  /** Whether a card has several values for each key. */
  readonly isWide: boolean;
}

export interface CardsModel {
  readonly names: readonly string[];
  readonly cards: readonly Card[];
  readonly lanes: readonly LaneModel[];
  readonly sentinels: readonly number[];
  /** The sides of the network partition, or a single band. */
  readonly bands: readonly Band[];
  /**
   * A region for each site, or for each part of a site that a partition divides. Without sites and
   * without a partition, a band for each machine, if there are any.
   */
  readonly places: readonly Band[];
  /** Each node's site, machine or network, for when they have no bands. */
  readonly placeNames: readonly (Phrase | null)[];
  /** The number of lines that a server's card needs for the picture's subject. */
  readonly lines: number;
  /** Whether the picture keeps room for piles, even while there are none. */
  readonly hasPiles: boolean;
  readonly piles: readonly PileModel[];
  /** Most urgent first. */
  readonly meters: readonly MeterModel[];
  readonly links: readonly CardLink[];
  /** The number of clients and how they fare. Empty if they have no common card. */
  readonly clients: readonly Phrase[];
  readonly instances: readonly InstanceModel[];
  readonly hasApplication: boolean;
  /** The learner's commands, if a lesson step shows the console. */
  readonly commands: readonly TypedCommand[];
  /** The box that sends a command, with the only side of the partition that it reaches, or -1. */
  readonly you: { readonly command: TypedCommand | null; readonly band: number } | null;
  /** The slot of the last command's key, or of the followed write. */
  readonly keySlot: { readonly slot: number; readonly says: Phrase } | null;
  readonly bar: SlotsBar | MasterBar;
  readonly load: LoadModel | null;
  /** Whether there are too many nodes for cards, so that the model has only those of one shard. */
  readonly isOneShard: boolean;
  /** Set if a lesson step has chosen the parts of the picture. */
  readonly staging: Staging | null;
}
