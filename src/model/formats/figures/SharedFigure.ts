import type { Figure } from './Figure.ts';

/** The drawings that only a shared figure has. Such a drawing takes the place of the picture. */
export const FIGURE_CHARTS = ['lagChart', 'slotCalculator'] as const;

export type FigureChart = (typeof FIGURE_CHARTS)[number];

/** A figure that a user has made from a run or a lesson. Its title is that of its first lesson. */
export interface SharedFigure extends Figure {
  readonly chart: FigureChart | null;
}

/** The limit on the values of a shared figure's setting, each of which a reader's browser simulates. */
export const FIGURE_VALUES_MAX = 6;
