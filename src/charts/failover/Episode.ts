/** One change of master as the failover timeline frames it, whether automatic, manual or still waiting. */
import type { FailoverAnatomy, Handover } from '../../protocol/Summary.ts';
import type { HandoverPhase } from '../anatomy/handoverPhases.ts';
import type { PhaseName } from '../anatomy/phase.ts';

export interface EpisodePhase {
  /** `operator`: without Cluster and Sentinel, the wait for a manual promotion. */
  readonly name: PhaseName | HandoverPhase['name'] | 'operator';
  /** `blocked`: time alone will not end it. `abandoned`: it had begun when the failover ended in another way. */
  readonly state: 'waiting' | 'running' | 'blocked' | 'done' | 'abandoned' | 'skipped';
  /** -1 = it has not begun. */
  readonly startUs: number;
  /** -1 = it has not ended. */
  readonly endUs: number;
}

export type EpisodeSource =
  | { readonly kind: 'automatic'; readonly failover: FailoverAnatomy }
  | { readonly kind: 'manual'; readonly handover: Handover }
  | { readonly kind: 'unmonitored'; readonly faultKind: string };

export interface Episode {
  readonly source: EpisodeSource;
  readonly master: number;
  /** The new master, or until there is one the likeliest candidate; -1 = there is neither. */
  readonly successor: number;
  readonly isReplaced: boolean;
  /** The fault, or the command that began a manual failover. */
  readonly startUs: number;
  /** The first successful write, if clients write; -1 = the episode goes on. */
  readonly endUs: number;
  /** The longest that it should take, by the settings in force. */
  readonly expectedUs: number;
  readonly phases: readonly EpisodePhase[];
}

export function episodeKey({ master, startUs }: Episode): string {
  return `${master}/${startUs}`;
}

/** A phase that has begun and ended at these times, each -1 if it has not, within an episode that ends at `untilUs`. */
export function phaseBetween(
  name: EpisodePhase['name'],
  [startUs, endUs]: readonly [number, number],
  untilUs: number,
): EpisodePhase {
  const isOver = untilUs >= 0;
  if (startUs < 0) return { name, state: isOver ? 'skipped' : 'waiting', startUs, endUs: -1 };
  if (endUs >= 0) return { name, state: 'done', startUs, endUs };
  if (!isOver) return { name, state: 'running', startUs, endUs };
  return { name, state: 'abandoned', startUs, endUs: Math.max(startUs, untilUs) };
}
