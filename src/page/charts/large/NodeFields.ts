/**
 * Named accessors for the per-node values in a state snapshot, which stores them in one flat array.
 */
import { NodeField, NodeRole, ProcessState } from '../../../model/protocol/Frame.ts';

export class NodeFields {
  private readonly fields: Float64Array;
  /** All node indices. */
  readonly all: readonly number[];

  /**
   * @param count the number of nodes in the simulation's status summary; the snapshot (`fields`)
   *   may include a newly added node before the status summary does
   */
  constructor(fields: Float64Array, count: number) {
    this.fields = fields;
    const length = Math.min(count, Math.floor(fields.length / NodeField.size));
    this.all = Array.from({ length }, (_, node) => node);
  }

  read(node: number, field: number): number {
    return this.fields[node * NodeField.size + field] ?? 0;
  }

  isUp(node: number): boolean {
    return this.read(node, NodeField.state) === ProcessState.up;
  }

  /** Whether the node was killed, is paused or has lost power. */
  isOut(node: number): boolean {
    const state = this.read(node, NodeField.state);
    return (
      !this.isUp(node) &&
      state !== ProcessState.loading &&
      state !== ProcessState.starting &&
      state !== ProcessState.removed
    );
  }

  isMaster(node: number): boolean {
    return this.read(node, NodeField.role) === NodeRole.master;
  }

  isSentinel(node: number): boolean {
    return this.read(node, NodeField.role) === NodeRole.sentinel;
  }

  /**
   * Returns the number of slots that the node claims. For a node that is down, only the slots that
   * no other node has taken over are counted.
   */
  slots(node: number): number {
    return this.read(node, NodeField.slots);
  }

  /** The running replicas of each master. */
  followers(): ReadonlyMap<number, readonly number[]> {
    const replicas = this.all.filter(
      (node) => !this.isOut(node) && this.read(node, NodeField.role) === NodeRole.replica,
    );
    return Map.groupBy(replicas, (node) => this.read(node, NodeField.master));
  }
}
