import { expect, test } from 'vitest';
import { FIGURES } from '../../../src/content/guide/chapters.ts';
import { figureOf } from '../../../src/content/guide/figureOf.ts';
import { ANSWER_FIGURES } from '../../../src/content/guide/answers/answerFigures.ts';
import { playFigure, type PlayedFigure } from '../../../tools/build/site/playFigure.ts';
import { StillHost } from '../../../tools/build/site/StillHost.ts';
import { sampleOf } from '../../support/sampleOf.ts';
import { traceStore } from '../../../src/page/store/trace.ts';

/** Returns everything from which the build renders a figure. */
function contentOf({ run, steps }: PlayedFigure): unknown {
  return {
    link: steps[0]?.state.link,
    steps: steps.map(({ state, facts, model }) => [state.status, state.lesson.at, facts, model]),
    trace: traceStore.get(run.workspace.session).list.events,
  };
}

test.each(
  [...sampleOf(FIGURES, 4).map(figureOf), ...sampleOf(ANSWER_FIGURES, 4)].map(
    (figure) => [figure.name, figure] as const,
  ),
)('the figure %s has the same steps with the fast host and the plain one', async (_, figure) => {
  const fast = await playFigure(figure, undefined, new StillHost());

  expect(contentOf(fast)).toEqual(contentOf(await playFigure(figure)));
});
