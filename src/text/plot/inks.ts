/** The plot's colours, by the names of their tokens in the page's theme.css. */
import type { OutagePart } from '../../model/protocol/Measuring.ts';

/** The light theme, for the command line. A test compares it with theme.css. */
export const LIGHT_INKS = {
  paper: '#ffffff',
  ink: '#151821',
  'ink-2': '#4b5263',
  line: '#e3e6ec',
  'line-3': '#8790a2',
  'suspect-mark': '#ce7b00',
  failed: '#c9261b',
  paused: '#5f6779',
  vote: '#59277d',
  'shard-0': '#2563eb',
  'shard-1': '#0b7f74',
  'shard-2': '#7c3aed',
  'shard-3': '#2f4100',
  'shard-4': '#1c3a8e',
  'shard-5': '#ae1aaa',
  'shard-6': '#14452f',
  'shard-7': '#32333e',
} as const;

export type Ink = keyof typeof LIGHT_INKS;

/** Neighbours in this order differ the most. */
const SERIES_HUES = [0, 1, 5, 3, 2, 4, 6, 7] as const;

/** Returns the colour of a series of a plot. */
export function inkOfSeries(index: number): Ink {
  return `shard-${SERIES_HUES[index % SERIES_HUES.length] ?? 0}`;
}

/** The colours of the timeline's phases. A test compares them with its Rows.module.css. */
export const PART_TINTS = {
  detection: { ink: 'suspect-mark', opacity: 0.24 },
  agreement: { ink: 'suspect-mark', opacity: 0.44 },
  election: { ink: 'vote', opacity: 0.44 },
  clientRecovery: { ink: 'paused', opacity: 0.24 },
  other: { ink: 'paused', opacity: 0.6 },
} as const satisfies Record<OutagePart, { ink: Ink; opacity: number }>;
