/**
 * The name by which others find the machine of a node, as a container's: `a` for A, `a-1` for A/1, `s1` for S1. It leads
 * to wherever that machine is now.
 */
export function hostnameOf(node: string): string {
  return node.toLowerCase().replaceAll(/[^a-z0-9.]+/g, '-');
}
