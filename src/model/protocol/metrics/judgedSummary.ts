import type { RunFacts } from '../claims/RunFacts.ts';
import { unionOfClients } from '../failover/outages.ts';

/**
 * Returns the summary whose outages decide a claim. Before engine 12, the outages of different clients
 * counted as one if they overlapped, and the marks of stored lessons and exercises depend on that.
 */
export function judgedSummary({ setup, summary }: RunFacts): RunFacts['summary'] {
  if (setup.engine11Rules !== true) return summary;
  const outages = unionOfClients(summary.availability.outages);
  return { ...summary, availability: { ...summary.availability, outages } };
}
