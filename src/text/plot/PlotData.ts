/** The data of the plot of one metric in one case, with all its texts in the reader's language. */
import type { Tint } from './shapes.ts';

export interface PlotData {
  readonly yTitle: string;
  /** The unit after each number on the y axis, or empty. */
  readonly yUnit: string;
  /**
   * `share` is for a metric that counts runs: each dot is at 0 or 100, and the line is the percentage
   * of affected runs. The axis of a `count` has whole numbers. `nines` is for a percentage near 100,
   * whose axis has the same distance from 99 to 99.9 as from 90 to 99.
   */
  readonly yKind: 'measure' | 'count' | 'share' | 'nines';
  readonly xTitle: string;
  /** The values of the first factor. Each series has a point for each. */
  readonly columns: readonly PlotColumn[];
  readonly series: readonly PlotSeries[];
  readonly words: Readonly<Record<PlotWord, string>>;
}

type PlotWord = 'run' | 'middle' | 'range' | 'recorded' | 'invalid' | 'never' | 'logScale';

export interface PlotColumn {
  readonly label: string;
  /** Null if the value is not a number. */
  readonly amount: number | null;
}

export interface PlotSeries {
  /** Empty if there is only one factor. */
  readonly label: string;
  readonly points: readonly PlotPoint[];
}

export interface PlotPoint {
  readonly choice: number;
  /** The runs that have a value, in ascending order. It is Infinity for an outage without recovery. */
  readonly runs: readonly { readonly seed: number; readonly value: number }[];
  /** Whether the runs did not test what was asked, so that the line leaves them out. */
  readonly isInvalid: boolean;
  /** The height of the line and the ends of its band, or null if the line leaves this point out. */
  readonly summary: { readonly middle: number; readonly low: number; readonly high: number } | null;
  /** The values that real servers gave. */
  readonly recorded: readonly number[];
}

/** The mean phases of the outages of one series. */
export interface PhasesData {
  readonly title: string;
  readonly subtitle: string;
  readonly phases: readonly { readonly name: string; readonly tint: Tint }[];
  readonly rows: readonly {
    readonly label: string;
    /** The length of each phase. It is empty if no run had a failover. */
    readonly seconds: readonly number[];
    /** The text at the end of the bar. */
    readonly note: string;
  }[];
}
