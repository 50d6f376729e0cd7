import type { NodeIndex } from './WorldInput.ts';

/** The most shards of a large cluster that the page shows in detail. */
export const FOLLOWED_SHARDS_MAX = 4;

/** The optional data that the page wants in each `Frame`. It never affects the simulation. */
export interface ViewSubscription {
  readonly beliefs: boolean;
  readonly slots: boolean;
  /** The node whose view of slot ownership is shown, or -1 for the actual ownership. */
  readonly seenBy: NodeIndex;
  readonly packets: boolean;
  /** The nodes that `catchUp` (-1 for all shards) and `durability` describe in summaries. */
  readonly replicasOf?: number;
  readonly durabilityOf?: number;
  /** If set, summaries have a `GossipView`, with the facts of this node unless it is -1. */
  readonly gossipOf?: NodeIndex;
  /** If set, summaries have the `MigrationView` of this slot or, for -1, of the latest migration. */
  readonly migrationOf?: number;
  /** A node of the shard that the marks and the nodes' data cover in a large cluster. The default is node 0. */
  readonly writesOf?: NodeIndex;
  /** A node of each further shard that they cover. */
  readonly alsoWritesOf?: readonly NodeIndex[];
  /** The serial of the write that the picture follows, in place of the latest typed write. */
  readonly followedWrite?: number;
  /** Names of nodes. The first one that is suspected replaces the default subject of `Suspicions`. */
  readonly subjects?: readonly string[];
  /** Whether summaries include all typed commands, and the values of their keys in each node's files. */
  readonly typed?: boolean;
  /** Whether ten frames for each simulated second are enough while the run plays. */
  readonly isSteady?: boolean;
  /** Whether the user cannot watch the run. While it plays, the page then needs few updates. */
  readonly isCovered?: boolean;
  /** Whether the page is so slow to render a summary that it needs fewer of them. */
  readonly isSlowPage?: boolean;
  /** Whether the page gets frames and summaries only in response to `view.publish`. */
  readonly isOnRequest?: boolean;
}
