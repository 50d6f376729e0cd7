import type { Figure } from '../../../src/model/formats/figures/Figure.ts';
import { MESSAGE_STOPS } from '../../../src/model/formats/lessons/messageStops.ts';
import { chooseRooms, fitsIn } from '../../../src/page/site/figure/chooseRooms.ts';
import { captionOf } from '../../../src/page/site/figure/figureText.ts';
import type { PlayedStep } from '../../../src/page/site/figure/playSteps.ts';

/**
 * A figure must show every step at the moment of its caption, with known metrics and room for its cards.
 *
 * @param plays the steps with each value of the setting
 */
export function listDrawingFaults(
  figure: Figure,
  plays: readonly (readonly PlayedStep[])[],
): string[] {
  const faults = plays.some(({ length }) => length !== figure.labels.length)
    ? ['missing steps']
    : [];
  for (const language of ['en', 'zh'] as const) {
    const rooms = chooseRooms(plays[figure.setting?.initial ?? 0] ?? [], language);
    for (const { state, facts, model, mesh, diagram } of plays.flat()) {
      const { lesson, at, isElse } = state.lesson;
      const { stopsAt, orElse } = lesson.steps[at] ?? {};
      const checks = {
        isAtMoment: stopsAt
          ? mesh?.messages.some(
              ({ message, stage }) => stage === 'moving' && MESSAGE_STOPS[stopsAt](message),
            )
          : facts.summary.nowUs === state.lesson.facts.summary.nowUs,
        hasItsEvent: !isElse || orElse,
        hasItsMetrics: !/^$|[–{]/.test(captionOf(state.lesson, language)),
        fits:
          mesh ?? diagram ?? Object.values(rooms).every((room) => fitsIn(room, model, language)),
      };
      for (const [name, holds] of Object.entries(checks))
        if (!holds) faults.push(`${language}, value ${state.value}, step ${at}: ${name}`);
    }
  }
  return faults;
}
