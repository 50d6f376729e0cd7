/** Runs that are spent on a cause, on remedies or on losses: the larger the world, the longer each takes. */
export function runBudget(nodes: number): number {
  if (nodes <= 40) return 24;
  return nodes <= 120 ? 8 : 3;
}
