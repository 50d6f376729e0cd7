import { NodeField, type FrameView } from '../../model/protocol/Frame.ts';

/** Reads one of a node's `NodeField` values from a frame. */
export function nodeField({ nodes }: FrameView, node: number, field: number): number {
  return nodes[node * NodeField.size + field] ?? 0;
}
