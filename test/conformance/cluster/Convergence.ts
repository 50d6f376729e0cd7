/** Decides from repeated polls whether two clusters have converged and agree. */
import { differenceOf, type Difference } from './Difference.ts';
import { NODE_TIMEOUT_MS } from './Scene.ts';
import { isElecting, openMatters } from './openDisagreements.ts';
import type { Table } from './Table.ts';
import { tablesText } from './tablesText.ts';

type Tables = readonly (Table | null)[];

/**
 * How long both clusters must match and stay unchanged if no new disagreement between their nodes
 * is unresolved: almost one heartbeat interval.
 */
const STABLE_MS = 0.4 * NODE_TIMEOUT_MS;
/**
 * How long both clusters must match and stay unchanged while their nodes still disagree: long
 * enough to detect a failure or clear a FAIL flag.
 */
const OPEN_MS = 2.5 * NODE_TIMEOUT_MS;
/**
 * A difference between the clusters that lasts this long is considered permanent. It is longer than
 * the retry time of a failed election.
 */
const TIMEOUT_MS = 12 * NODE_TIMEOUT_MS;
/** A cluster that has not converged by this time never will. */
const RESTLESS_MS = 60 * NODE_TIMEOUT_MS;
/** A replica that was not elected retries after twice its auth timeout, which is at least 2 s. */
const ELECTION_MS = 2 * Math.max(2 * NODE_TIMEOUT_MS, 2_000);

export class Convergence {
  /** The real nodes' views when they last converged. */
  tables: Tables = [];
  /**
   * Whether an election was retried. The number of retries is random and each uses an epoch, so
   * epochs are then compared by rank.
   */
  areEpochsRanked = false;
  #stillOpen: ReadonlySet<string> = new Set();
  #lastState = '';
  #beganMs = 0;
  #changedAtMs = 0;
  #electingSinceMs: number | null = null;

  /** Starts a new wait after a step was applied to both clusters. */
  begin(nowMs: number): void {
    this.#lastState = '';
    this.#beganMs = this.#changedAtMs = nowMs;
  }

  /** Returns `wait` if another poll is needed, and null if the clusters agree. */
  look(nowMs: number, real: Tables, simulated: Tables): Difference | null | 'wait' {
    this.#watchElections(nowMs, [...real, ...simulated]);
    const a = tablesText(real, this.areEpochsRanked);
    const b = tablesText(simulated, this.areEpochsRanked);
    if (this.#lastState !== a + b) this.#changedAtMs = nowMs;
    this.#lastState = a + b;
    const open = openMatters(real);
    const isRestless = nowMs - this.#beganMs >= RESTLESS_MS;
    if (nowMs - this.#changedAtMs < this.#wantedMs(a === b, open) && !isRestless) return 'wait';
    this.tables = real;
    this.#stillOpen = open;
    return differenceOf(a, b);
  }

  #wantedMs(areEqual: boolean, open: ReadonlySet<string>): number {
    if (!areEqual) return TIMEOUT_MS;
    return [...open].every((matter) => this.#stillOpen.has(matter)) ? STABLE_MS : OPEN_MS;
  }

  #watchElections(nowMs: number, tables: Tables): void {
    const isAnyElecting = tables.some((table) => table !== null && isElecting(table));
    this.#electingSinceMs = isAnyElecting ? (this.#electingSinceMs ?? nowMs) : null;
    if (nowMs - (this.#electingSinceMs ?? nowMs) > ELECTION_MS) this.areEpochsRanked = true;
  }
}
