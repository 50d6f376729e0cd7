import type { Figure } from '../../../model/formats/figures/Figure.ts';
import { figureNamed } from '../chapters.ts';
import { figureOf } from '../figureOf.ts';
import { ANSWERS } from './answers.table.ts';

export const ANSWER_FIGURES: readonly Figure[] = ANSWERS.map(({ name }) => ({
  ...figureOf(figureNamed('replication-delay')),
  name: `answer-${name}`,
}));

export function findAnswerFigure(name: string): Figure | undefined {
  return ANSWER_FIGURES.find((one) => one.name === `answer-${name}`);
}
