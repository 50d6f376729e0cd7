import { expect } from 'vitest';
import type { Figure } from '../../../src/model/formats/figures/Figure.ts';
import { MESSAGE_STOPS } from '../../../src/model/formats/lessons/messageStops.ts';
import { captionOf } from '../../../src/page/site/figure/figureText.ts';
import { chooseRooms, fitsIn } from '../../../src/page/site/figure/chooseRooms.ts';
import type { PlayedStep } from '../../../src/page/site/figure/playSteps.ts';

/**
 * Checks that a figure shows every step at the moment of its caption, with known metrics and room for its cards.
 *
 * @param plays the steps with each value of the setting
 */
export function expectDrawable(figure: Figure, plays: readonly (readonly PlayedStep[])[]): void {
  for (const language of ['en', 'zh'] as const) {
    const rooms = chooseRooms(plays[figure.setting?.initial ?? 0] ?? [], language);
    for (const steps of plays) expect(steps).toHaveLength(figure.labels.length);
    for (const { state, facts, model, mesh, diagram } of plays.flat()) {
      const { lesson, at, isElse } = state.lesson;
      const { stopsAt, orElse } = lesson.steps[at] ?? {};
      const isAtMoment = stopsAt
        ? mesh?.messages.some(
            ({ message, stage }) => stage === 'moving' && MESSAGE_STOPS[stopsAt](message),
          )
        : facts.summary.nowUs === state.lesson.facts.summary.nowUs;
      expect([at, isAtMoment, isElse && !orElse]).toEqual([at, true, false]);
      expect(captionOf(state.lesson, language)).not.toMatch(/^$|[–{]/);
      if (mesh || diagram) continue;
      expect([rooms.wide, rooms.narrow].map((room) => fitsIn(room, model, language))).toEqual([
        true,
        true,
      ]);
    }
  }
}
