import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { FIGURES } from '../../../src/content/guide/chapters.ts';
import { figureOf } from '../../../src/content/guide/figureOf.ts';
import { FigureRun } from '../../../src/page/site/figure/FigureRun.ts';
import { prepareCards } from '../../../src/page/site/figure/prepareCards.ts';
import { LocalHost } from '../../../tools/build/site/LocalHost.ts';
import { playFigure } from '../../../tools/build/site/playFigure.ts';
import { below, randomSourceOf } from '../../../tools/simulation/RandomSource.ts';
import { sampleOf } from '../../support/sampleOf.ts';

/** All figures share the code that this tests, so the gate needs only a few. */
const SAMPLE = ['empty-restart', 'cluster-election'];

/** Declares the tests of the gate's sample of the figures, or of a rotating sample of the others. */
export function testQuickUse(share: 'sample' | 'others'): void {
  const figures = FIGURES.filter(({ name }) => SAMPLE.includes(name) === (share === 'sample')).map(
    figureOf,
  );
  test.each(sampleOf(figures, SAMPLE.length))(
    'the figure $name ends in the same state after its setting and buttons were used in quick succession',
    async (figure) => {
      await prepareCards('en');
      const { values = [null], initial = 0 } = figure.setting ?? {};
      const { status, link } = (await playFigure(figure)).run.state;
      const random = randomSourceOf({ seed: 1 }, figure.name);
      const run = new FigureRun(figure, new LocalHost(), {
        isStepwise: () => false,
        wait: () => setImmediate(),
      });
      for (let round = 0; round < 6; round++) {
        const step = figure.firstStep + below(random, figure.labels.length);
        void (below(random, 3) === 0 ? run.show(step) : run.choose(below(random, values.length)));
        for (let turns = below(random, 60); turns > 0; turns--) {
          await setImmediate();
          if (below(random, 4) === 0) run.press();
        }
      }

      await run.start(initial);
      run.press();
      await run.start(initial);
      await run.until(() => run.state.status !== 'playing');

      expect(run.state).toMatchObject({ status, link });
    },
  );
}
