import type { WorkloadSetup } from '../../protocol/RunSetup.ts';

/**
 * Returns the index of the client that sends operation `op`. Each client has one operation index
 * for each position in its pipeline.
 */
export function clientOf({ setup }: { readonly setup: WorkloadSetup }, op: number): number {
  return Math.floor(op / setup.pipeline);
}
