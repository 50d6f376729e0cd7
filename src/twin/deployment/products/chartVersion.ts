/** Reads the version constraint of a chart, and compares it with the versions that were examined. */
import type { Place } from '../../shell/Origins.ts';

/** A version as one number that sorts like it. */
type Rank = number;

export interface ChartVersion {
  readonly text: string;
  readonly at: Place;
  /** The versions that the constraint allows. Null if it is no version, as a Git commit is not. */
  readonly allowed: { readonly oldest: Rank; readonly newest: Rank } | null;
}

/** The first and the last version of each range, in ascending order. */
export type VersionRanges = readonly (readonly [first: string, last: string])[];

const PART_MAX = 9_999;
const FOLLOWS_LATEST = /^(?:|[*xX]|HEAD|main|master|latest)$/;
const TERM = /^(>=?|<=?|[~^=]|~>)?v?(\d+)(?:\.(\d+|[xX*]))?(?:\.(\d+|[xX*]))?(?:\+[\w.-]+)?$/;

function rankOfParts(parts: readonly number[], filler = 0): Rank {
  return [0, 1, 2].reduce((rank, at) => rank * (PART_MAX + 1) + (parts[at] ?? filler), 0);
}

function rankOf(version: string): Rank {
  return rankOfParts(version.split('.').map(Number));
}

/** Returns undefined for a constraint that follows the latest release. */
export function chartVersionOf(constraint: string, at: Place): ChartVersion | undefined {
  const text = constraint.trim();
  if (FOLLOWS_LATEST.test(text)) return undefined;
  // A tag in a Git repository has the chart's name before the version.
  const terms = text
    .replace(/^[a-z][a-z-]*[-/](?=\d+\.\d+\.\d+$)/, '')
    .replaceAll(/(?<=[<>=~^]) +/g, '')
    .split(/[ ,]+/)
    .map(boundsOf);
  const bounds = terms.filter((term) => term !== null);
  const oldest = Math.max(...bounds.map(([low]) => low));
  const newest = Math.min(...bounds.map(([, high]) => high));
  return { text, at, allowed: bounds.length < terms.length ? null : { oldest, newest } };
}

function boundsOf(term: string): readonly [Rank, Rank] | null {
  const [whole, operator, ...words] = TERM.exec(term) ?? [];
  if (whole === undefined) return null;
  const parts = words.filter((word) => /^\d+$/.test(word ?? '')).map(Number);
  const endOf = (length: number): Rank => rankOfParts(parts.slice(0, length), PART_MAX);
  const [low, high] = [rankOfParts(parts), endOf(3)];
  switch (operator) {
    case '>':
      return [high + 1, Infinity];
    case '>=':
      return [low, Infinity];
    case '<':
      return [0, low - 1];
    case '<=':
      return [0, high];
    case '^':
      return [low, endOf(parts[0] === 0 ? 2 : 1)];
    case '~':
    case '~>':
      return [low, endOf(2)];
    default:
      return [low, high];
  }
}

/** Helm installs the newest version that a constraint allows. */
export function isBefore(version: ChartVersion | undefined, other: string): boolean {
  return (version?.allowed?.newest ?? Infinity) < rankOf(other);
}

/** A constraint that allows the last examined version and later ones is `assumed` to give that one. */
export function matchOf(
  version: ChartVersion | undefined,
  ranges: VersionRanges,
): 'inside' | 'assumed' | 'outside' {
  if (version === undefined) return 'assumed';
  if (version.allowed === null) return 'outside';
  const { oldest, newest } = version.allowed;
  if (ranges.some(([first, last]) => rankOf(first) <= newest && newest <= rankOf(last)))
    return 'inside';
  const last = rankOf(ranges.at(-1)?.[1] ?? '0');
  return oldest <= last && last < newest ? 'assumed' : 'outside';
}

export function rangesText(ranges: VersionRanges): string {
  return ranges.map((range) => range.join('–')).join(', ');
}
