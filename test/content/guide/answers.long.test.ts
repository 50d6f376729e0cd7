import { beforeAll, describe, expect, test } from 'vitest';
import { ANSWER_FIGURES } from '../../../src/content/guide/answers/answerFigures.ts';
import { captionOf } from '../../../src/page/site/figure/figureText.ts';
import { prepareCards } from '../../../src/page/site/figure/prepareCards.ts';
import type { PlayedStep } from '../../../src/page/site/figure/playSteps.ts';
import { playFigure } from '../../../tools/build/site/playFigure.ts';
import { StillHost } from '../../../tools/build/site/StillHost.ts';
import { SENTENCES } from './answerSentences.table.ts';
import { listDrawingFaults } from './listDrawingFaults.ts';

describe.each(ANSWER_FIGURES)('the figure $name', (figure) => {
  const sentences = SENTENCES[figure.name.replace('answer-', '')] ?? [];
  const plays: (readonly PlayedStep[])[] = [];
  beforeAll(async () => {
    await prepareCards('en');
    for (const value of figure.lessons.keys())
      plays.push((await playFigure(figure, value, new StillHost())).steps);
  });

  test('says only what is true of its run, at every step and with every value', () => {
    const problems: string[] = [];
    const unused = new Set(sentences);
    for (const { state, facts } of plays.flat()) {
      const caption = captionOf(state.lesson, 'en').replaceAll(/\s/g, ' ');
      const matching = sentences.filter(([words]) => caption.includes(words));
      if (matching.length === 0) problems.push(`unchecked: ${caption}`);
      for (const sentence of matching) {
        const [words, ...checks] = sentence;
        unused.delete(sentence);
        for (const [at, isTrue] of checks.entries())
          if (!isTrue(facts)) problems.push(`“${words}”, fact ${at + 1}`);
      }
    }

    expect([...problems, ...unused]).toEqual([]);
  });

  test('can be drawn at every step and with every value', () => {
    expect(listDrawingFaults(figure, plays)).toEqual([]);
  });
});
