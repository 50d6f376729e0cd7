/** A run at a glance: its timeline in small, and how it came out. Plain data, which builds and browsers keep. */

/** Places are thousandths of the picture's width. */
export const MINIATURE_WIDTH = 1_000;

export type Stretch = readonly [from: number, to: number];

export type LaneLook = 'master' | 'replica' | 'watcher' | 'dead' | 'paused' | 'copying';

export interface MiniatureLane {
  readonly name: string;
  /** In the order of painting: later ones cover earlier ones. */
  readonly spans: readonly (readonly [from: number, to: number, look: LaneLook, shard: number])[];
  /** Slots were moved here. */
  readonly arrivals: readonly number[];
}

export interface MiniatureOutcome {
  readonly lost: number;
  /** Absent on cards that earlier versions saved. */
  readonly atRisk?: number;
  /** The shard with the longest outage, and its length; 0 = there was none. */
  readonly letter: string;
  readonly outageUs: number;
  /** They still fail at the end. */
  readonly isFailing: boolean;
  readonly promotions: number;
  readonly fullCopies: number;
  readonly slotsMoved: number;
}

export interface Miniature {
  /** The few nodes to which most happens. */
  readonly lanes: readonly MiniatureLane[];
  /** From here on clients were served, but for `failing`; null = they never were. */
  readonly servedFrom: number | null;
  readonly failing: readonly Stretch[];
  /** A fault of links or machines is in force. */
  readonly disturbed: readonly Stretch[];
  readonly losses: readonly number[];
  readonly outcome: MiniatureOutcome;
}

/** The picture of a run that comes with the page. */
export interface RunPicture {
  readonly name: string;
  /** Checksum of all that decides the picture. */
  readonly key: string;
  readonly miniature: Miniature;
  /** First words of the errors and redirections that anybody was answered. */
  readonly errors: readonly string[];
}
