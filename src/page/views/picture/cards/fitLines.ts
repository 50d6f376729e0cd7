/** Chooses the lines of a card's body, and wraps those that are too wide. */
import type { TypedKey } from '../../../../model/protocol/TypedData.ts';
import { Rank, type CardLine } from './CardsModel.ts';
import { needsSecondLine } from './fitKeyRow.ts';
import { isBold, longestOf, type Phrase } from './Phrase.ts';
import type { Fit } from './useFit.ts';

/** Returns the height of a card's content in lines. A list of keys takes several. */
function countLines(lines: readonly CardLine[]): number {
  return lines.reduce(
    (sum, line) =>
      sum +
      (line.kind === 'keys'
        ? line.keys.length + (line.wrappedKeys?.length ?? 0) + Number(line.file !== undefined)
        : 1),
    0,
  );
}

export function fitLines(
  chosen: readonly CardLine[],
  count: number,
  width: number,
  fit: Fit,
): readonly CardLine[] {
  const fits = (phrase: Phrase): boolean =>
    fit.measure(longestOf(fit.t, phrase), isBold(phrase)) <= width;
  return wrapKeys(wrapLines(chosen, count, fits), count, (row) => needsSecondLine(row, width, fit));
}

/** Keeps the most important lines in their order. */
export function chooseLines(lines: readonly CardLine[], count: number): readonly CardLine[] {
  const chosen = new Map<CardLine, CardLine>();
  let left = count;
  for (const line of lines.toSorted((a, b) => a.rank - b.rank)) {
    if (left === 0) break;
    const needed = countLines([line]);
    const fitted = line.kind === 'keys' && needed > left ? reduceKeys(line, left) : line;
    chosen.set(line, fitted);
    left -= countLines([fitted]);
  }
  return lines.flatMap((line) => chosen.get(line) ?? []);
}

/** Keys that do not all fit are counted instead, unless they are the picture's subject. */
function reduceKeys(line: CardLine & { kind: 'keys' }, count: number): CardLine {
  const { focus, rank, phrase } = line;
  if (focus === undefined) return { kind: 'text', rank, phrase };
  const keys = line.keys.toSorted((a, b) => Number(a.key === focus) - Number(b.key === focus));
  return { ...line, keys: keys.slice(-count) };
}

/** Wraps the statements that are too wide for one line, if the card has free or routine lines. */
function wrapLines(
  lines: readonly CardLine[],
  count: number,
  fits: (phrase: Phrase) => boolean,
): readonly CardLine[] {
  const wrapped = lines.flatMap((line): readonly CardLine[] =>
    line.kind === 'text' && line.wrapped?.every(fits) && !fits(line.phrase)
      ? line.wrapped.map((phrase) => ({ kind: 'text', rank: line.rank, phrase }))
      : [line],
  );
  const kept = wrapped.filter(({ rank }) => rank < Rank.routine);
  return countLines(kept) <= count ? chooseLines(wrapped, count) : lines;
}

/** Gives a second line to the keys that need one. It may replace a detail, such as the number of keys. */
function wrapKeys(
  lines: readonly CardLine[],
  count: number,
  needsLine: (row: TypedKey) => boolean,
): readonly CardLine[] {
  const free = count - countLines(lines.filter(({ rank }) => rank < Rank.example));
  const wrapped = lines.map((line) => {
    if (line.kind !== 'keys' || line.file !== undefined) return line;
    const wrappedKeys = line.keys
      .filter(needsLine)
      .map(({ key }) => key)
      .slice(0, free);
    return wrappedKeys.length > 0 ? { ...line, wrappedKeys } : line;
  });
  return chooseLines(wrapped, count);
}
