/**
 * Returns the node of a trace event, plus the nodes of the equivalent events that a large run
 * merged into it.
 */
export function nodesOf(event: {
  readonly node: number;
  readonly alike?: readonly number[];
}): readonly number[] {
  return [event.node, ...(event.alike ?? [])];
}
