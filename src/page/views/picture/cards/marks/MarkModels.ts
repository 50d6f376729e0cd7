/** The piles, rings and meters of the picture, each with the text that describes it. */
import type {
  Meter,
  NodePile,
  Pile,
  ReplicaPile,
  TimeoutMark,
} from '../../../../../model/protocol/Marks.ts';
import type { Phrase } from '../Phrase.ts';

export interface PileModel {
  readonly node: number;
  readonly shard: number;
  /** The node towards which the pile's link leads, or -1. */
  readonly towards: number;
  /** The node beside whose card the pile stands, or -1 if another pile has all its writes. */
  readonly beside: number;
  readonly kind: 'lacking' | NodePile['kind'];
  readonly contents: Pile & Pick<ReplicaPile, 'sent' | 'bufferShare'>;
  /** The command of the followed write, if the pile has that write. */
  readonly followed: string | null;
  /** Most important first. */
  readonly caption: readonly Phrase[];
}

export interface RingModel extends Pick<TimeoutMark, 'state' | 'peer'> {
  /** The share of the timeout that has passed. */
  readonly filled: number;
  readonly says: Phrase;
}

export interface MeterModel extends Pick<Meter, 'node' | 'kind' | 'about' | 'needed'> {
  /** Selects the title. Among several suspects, the title of a vote or a quorum names its master. */
  readonly titled: Meter['kind'] | 'votesAbout' | 'quorumAbout' | 'delay';
  /** The name in each box. The counted nodes come first. */
  readonly boxes: readonly string[];
  readonly count: number;
  readonly says: Phrase;
  /** A waiting candidate's bar, which replaces the boxes. The fullest bar of a master's candidates ends first. */
  readonly countdown?: { readonly leads: boolean; readonly filled: number; readonly time: string };
}
