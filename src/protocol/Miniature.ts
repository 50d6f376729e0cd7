/**
 * A thumbnail of a run: a small timeline and the run's outcome. It is plain data, so it can be
 * precomputed at build time or saved in the browser.
 */

/** Positions are in thousandths of the thumbnail's width. */
export const MINIATURE_WIDTH = 1_000;

export type MiniatureInterval = readonly [from: number, to: number];

export type LaneStyle = 'master' | 'replica' | 'watcher' | 'dead' | 'paused' | 'copying';

export interface MiniatureLane {
  readonly name: string;
  /**
   * The coloured spans in this node's row of the thumbnail's timeline. They are in paint order, so
   * later spans cover earlier ones.
   */
  readonly spans: readonly (readonly [from: number, to: number, look: LaneStyle, shard: number])[];
  /**
   * Horizontal positions in the thumbnail that mark the times at which slots migrated to this node.
   */
  readonly arrivals: readonly number[];
}

export interface MiniatureOutcome {
  readonly lost: number;
  /** Number of writes at risk. Absent in thumbnails saved by earlier versions. */
  readonly atRisk?: number;
  /**
   * The letter of the shard with the longest outage, and that outage's duration (0 if there was
   * none).
   */
  readonly letter: string;
  readonly outageUs: number;
  /** Whether commands are still failing at the end. */
  readonly isFailing: boolean;
  readonly promotions: number;
  readonly fullCopies: number;
  readonly slotsMoved: number;
}

export interface Miniature {
  /** One timeline row (lane) for each of the few nodes with the most activity. */
  readonly lanes: readonly MiniatureLane[];
  /**
   * The horizontal position in the thumbnail at which clients were first served, or null if they
   * never were. Later outages are listed in `failing`.
   */
  readonly servedFrom: number | null;
  readonly failing: readonly MiniatureInterval[];
  /** Intervals whose writes are at risk or lost. Absent in thumbnails saved by earlier versions. */
  readonly unsafe?: readonly MiniatureInterval[];
  /** Intervals in which a network or machine fault is active. */
  readonly disturbed: readonly MiniatureInterval[];
  readonly losses: readonly number[];
  readonly outcome: MiniatureOutcome;
}

/** The precomputed thumbnail of a built-in scenario. */
export interface RunThumbnail {
  readonly name: string;
  /** Checksum of everything that determines the thumbnail. */
  readonly key: string;
  readonly miniature: Miniature;
  /** The prefixes (first words) of all errors and redirections that clients received. */
  readonly errors: readonly string[];
}
