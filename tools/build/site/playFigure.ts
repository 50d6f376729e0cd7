/** Plays a figure without a browser, and keeps each of its steps. */
import type { Figure } from '../../../src/model/formats/figures/Figure.ts';
import { FigureRun, STEPWISE } from '../../../src/page/site/figure/FigureRun.ts';
import { playSteps, type PlayedStep } from '../../../src/page/site/figure/playSteps.ts';
import { LocalHost } from './LocalHost.ts';

export interface PlayedFigure {
  readonly run: FigureRun;
  readonly steps: readonly PlayedStep[];
}

/** @param value the index of the setting's value; by default the one with which the figure opens */
export async function playFigure(
  figure: Figure,
  value?: number,
  host = new LocalHost(),
): Promise<PlayedFigure> {
  const run = new FigureRun(figure, host, STEPWISE);
  return { run, steps: await playSteps(run, value) };
}
