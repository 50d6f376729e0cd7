/**
 * Returns the number of what-if simulations allowed per search (causes, remedies or failures).
 * Larger worlds get fewer, because each takes longer.
 */
export function runBudget(nodes: number): number {
  if (nodes <= 40) return 24;
  return nodes <= 120 ? 8 : 3;
}
