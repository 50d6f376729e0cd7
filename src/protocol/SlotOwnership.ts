/** The owners of a cluster's slots, as ranges in slot order. Together the ranges of one list cover every slot. */
import type { NodeIndex } from './WorldInput.ts';

export interface SlotRange {
  readonly first: number;
  /** Inclusive. */
  readonly last: number;
  /** -1 if the slots are unassigned. */
  readonly owner: NodeIndex;
}

export interface ClaimedRange extends SlotRange {
  /**
   * A second running master that claims the same slots with a lower epoch, or -1 if there is none.
   */
  readonly rival: NodeIndex;
}

/** The slot table of one node, which represents its side of a network partition. */
export interface SideView {
  readonly observer: NodeIndex;
  readonly ranges: readonly SlotRange[];
}

export interface SlotOwnership {
  /** The strongest claim to each slot. A master that is down keeps its slots until a running one claims them. */
  readonly ranges: readonly ClaimedRange[];
  /** Both sides of the newest partition; empty without one. */
  readonly sides: readonly SideView[];
}
