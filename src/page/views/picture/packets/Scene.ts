import type { IsSlow } from '../../../charts/packets/slowLinks.ts';
import type { SlowSegmentName } from '../../../../content/lessons/slowSegments.ts';
import type { FrameView } from '../../../../model/protocol/Frame.ts';
import type { RunSummary } from '../../../../model/protocol/Summary.ts';

/** The state of a run and of its playback, which decides which packets are drawn and labelled. */
export interface Scene {
  readonly frame: FrameView;
  readonly summary: RunSummary;
  readonly isPlaying: boolean;
  /** Whether all packets are drawn individually. Otherwise only those on slow links are. */
  readonly hasSinglePackets: boolean;
  readonly isSlow: IsSlow;
  /** The part of the run, such as a failover phase, that is playing in slow motion. */
  readonly slowSegment: SlowSegmentName | null;
}
