import type { LargeView } from '../../../charts/large/camera.ts';
import type { ClusterStatus } from '../../../charts/large/ClusterStatus.ts';
import type { LargeCluster } from '../../../charts/large/groupLargeCluster.ts';
import type { PartitionLine } from '../../../charts/large/partitionLines.ts';
import type { FrameView } from '../../../../model/protocol/Frame.ts';
import type { LinkFault } from '../../../../model/protocol/WorldInput.ts';
import type { Palette } from '../../../ui/palette.ts';
import type { T } from '../../shared/language/useT.ts';
import type { Stroke } from '../gestures.ts';

export interface DrawnPartition {
  readonly fault: LinkFault;
  readonly line: PartitionLine;
}

/** Everything that one drawing of a large cluster's dots depends on. */
export interface LargeScene {
  readonly context: CanvasRenderingContext2D;
  readonly palette: Palette;
  readonly t: T;
  readonly layout: LargeView;
  readonly cluster: LargeCluster;
  readonly status: ClusterStatus;
  readonly frame: FrameView;
  readonly selected: ReadonlySet<number>;
  readonly hovered: number | null;
  /** The node whose view is shown, or -1 for the actual state. */
  readonly seenBy: number;
  /** The number of slots of each node according to `seenBy`, once the simulation has sent them. */
  readonly slotsSeen: Float64Array | null;
  readonly partitionLines: readonly DrawnPartition[];
  readonly hoveredFault: number | null;
  /** The partition line or selection lasso that the user is drawing. */
  readonly stroke: Stroke | null;
  /** The nodes that `stroke` would cut off. They are drawn faded. */
  readonly lost: ReadonlySet<number>;
}
