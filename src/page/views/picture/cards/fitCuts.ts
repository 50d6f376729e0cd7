/** Chooses the wordings of the marks of cuts. They come before everything in the header except the name. */
import type { CardCut } from './CardsModel.ts';
import { wordingsOf } from './Phrase.ts';
import type { Fit } from './useFit.ts';

export interface FittedCut {
  readonly cut: CardCut;
  /** Empty if the card has room only for the cross. */
  readonly text: string;
  readonly width: number;
}

/** The padding, the cross and the gaps, in em, as in CutMarks.module.css. */
const CUT = { bare: 1.5, beforeText: 0.4, margin: 0.3 };
/**
 * The wordings that all marks of a card use, best first. A whole phrase must leave room for the role and
 * the badges, whereas the two shortest wordings, which have only a name and a direction, need not.
 */
const LEVELS = [
  { fromEnd: 4, reserved: 9.5 },
  { fromEnd: 3, reserved: 9.5 },
  { fromEnd: 2, reserved: 0 },
  { fromEnd: 1, reserved: 0 },
] as const;

/** @param room the header's width beside the name */
export function fitCuts(
  cuts: readonly CardCut[],
  room: number,
  { t, measure }: Fit,
): readonly FittedCut[] {
  const shown = cuts.slice(0, Math.max(1, Math.floor(room / (CUT.bare + CUT.margin))));
  const widthOf = (text: string): number =>
    text === '' ? 0 : CUT.beforeText + measure(text, true);
  const wordings = shown.map(({ says }) => wordingsOf(t, says));
  const textRoom = room - shown.length * (CUT.bare + CUT.margin);
  const texts =
    LEVELS.map(({ fromEnd, reserved }) => ({
      row: wordings.map((all) => all.at(-fromEnd) ?? all[0] ?? ''),
      most: textRoom - reserved,
    })).find(({ row, most }) => row.reduce((sum, text) => sum + widthOf(text), 0) <= most)?.row ??
    [];
  return shown.map((cut, at) => {
    const text = texts[at] ?? '';
    return { cut, text, width: CUT.bare + widthOf(text) };
  });
}

export function widthOfCuts(cuts: readonly FittedCut[]): number {
  return cuts.reduce((sum, { width }) => sum + width + CUT.margin, 0);
}
