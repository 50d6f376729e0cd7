/** Divides the heading of a column between its one or two lines, and chooses the wordings that fit. */
import type { Box } from '../../../charts/cards/Box.ts';
import type { PlacedBand } from '../../../charts/cards/CardsLayout.ts';
import { SEPARATOR_WIDTH } from './arrangeCards.ts';
import type { Phrase, PhraseTone } from './Phrase.ts';
import type { Fit } from './useFit.ts';

/** The chevron of a site's menu, and the dot of one voter, in em. */
const CHEVRON_WIDTH = 1.2;
export const VOTER_WIDTH = 1.05;

interface HeadingLine {
  readonly box: Box;
  readonly parts: readonly { readonly text: string; readonly tone: PhraseTone }[];
  readonly hasVoters: boolean;
}

/**
 * Of two lines, the first has the name, and the second the facts about it.
 *
 * @param votersWidth the width of the dots that end the last line
 */
export function fitHeading(
  phrases: readonly Phrase[],
  { heading, title }: PlacedBand,
  fit: Fit,
  hasMenu: boolean,
  votersWidth = 0,
): readonly HeadingLine[] {
  const lineOf = (
    box: Box,
    own: readonly Phrase[],
    reserved: number,
    wanted: number,
  ): HeadingLine => {
    const within = (more: number) => fit.all(own, box.width - reserved - more, SEPARATOR_WIDTH);
    const isKept = (text: string, at: number): boolean => text !== '' || own[at]?.tone !== 'strong';
    const hasVoters = wanted > 0 && wanted < box.width && within(wanted + 0.5).every(isKept);
    const texts = within(hasVoters ? wanted + 0.5 : 0);
    const parts = own.flatMap(({ tone }, at) => (texts[at] ? { text: texts[at], tone } : []));
    return { box, parts, hasVoters };
  };
  const chevron = hasMenu ? CHEVRON_WIDTH : 0;
  if (title === undefined) return [lineOf(heading, phrases, chevron, votersWidth)];
  return [
    lineOf(title, phrases.slice(0, 1), chevron, 0),
    lineOf(heading, phrases.slice(1), 0, votersWidth),
  ];
}
