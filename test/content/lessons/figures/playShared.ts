import {
  decodeFigureLink,
  encodeFigureLink,
} from '../../../../src/model/formats/figures/figureLink.ts';
import type { SharedFigure } from '../../../../src/model/formats/figures/SharedFigure.ts';
import { unwrapOrThrow } from '../../../../src/model/formats/InputError.ts';
import { streamCodec } from '../../../../src/model/formats/runs/streamCodec.ts';
import { sharedCaptionOf } from '../../../../src/page/site/embed/measureFigure.ts';
import { FigureRun, STEPWISE } from '../../../../src/page/site/figure/FigureRun.ts';
import { playSteps, type PlayedStep } from '../../../../src/page/site/figure/playSteps.ts';
import { LocalHost } from '../../../../tools/build/site/LocalHost.ts';

/** Returns the figure as a reader gets it. */
export async function throughLink(figure: SharedFigure): Promise<SharedFigure> {
  const link = unwrapOrThrow(await encodeFigureLink(figure, streamCodec));
  return unwrapOrThrow(await decodeFigureLink(link, streamCodec));
}

/** Plays a figure's link, and returns the steps of each value. */
export async function playShared(figure: SharedFigure): Promise<(readonly PlayedStep[])[]> {
  const run = new FigureRun(await throughLink(figure), new LocalHost(), STEPWISE);
  return Array.fromAsync(figure.lessons.keys(), (value) => playSteps(run, value));
}

export function captionsOf(steps: readonly PlayedStep[] = []): readonly string[] {
  return steps.map(({ state }) =>
    sharedCaptionOf(state.lesson, 'en').replaceAll(/[\u2066-\u2069]/g, ''),
  );
}
