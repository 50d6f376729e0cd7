import type { RunSummary } from '../../protocol/Summary.ts';
import { isFullyAvailable } from './downtime.ts';

export type Tone = 'lost' | 'risk' | 'neutral' | 'safe';

/**
 * Returns the tone of the status line below the headline. It is `safe` only if every acknowledged
 * write is safe, every shard is available and there is no unsafe state.
 */
export function toneOf(summary: Pick<RunSummary, 'ledger' | 'availability' | 'hazards'>): Tone {
  const { ledger, availability, hazards } = summary;
  if (ledger.lost > 0) return 'lost';
  if (ledger.atRisk > 0) return 'risk';
  return isFullyAvailable(availability) && hazards === undefined ? 'safe' : 'neutral';
}
