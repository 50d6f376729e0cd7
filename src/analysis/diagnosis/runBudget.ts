/**
 * Returns the number of what-if simulations allowed per search (for causes, remedies or failures).
 * Larger deployments get fewer, because each simulation takes longer.
 */
export function runBudget(nodes: number): number {
  if (nodes <= 40) return 24;
  return nodes <= 120 ? 8 : 3;
}
