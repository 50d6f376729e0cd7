/** Steps through a shared figure, so that it can keep one size throughout. */
import type { LessonState } from '../../../content/lessons/LessonState.ts';
import type { FigureChart } from '../../../model/formats/figures/SharedFigure.ts';
import { addStrings, translatorFor } from '../../../text/i18n/translate.ts';
import { outcomeChinese } from '../../../text/sentences/headline/outcomeChinese.ts';
import { outcomeEnglish } from '../../../text/sentences/headline/outcomeEnglish.ts';
import { chinese as captionChinese } from '../../../text/sentences/moments/momentCaption/chinese.ts';
import { english as captionEnglish } from '../../../text/sentences/moments/momentCaption/english.ts';
import { chinese as labelChinese } from '../../../text/sentences/moments/momentLabel/chinese.ts';
import { english as labelEnglish } from '../../../text/sentences/moments/momentLabel/english.ts';
import { describeStep } from '../../views/learn/lesson/describeStep.ts';
import { chooseRooms } from '../figure/chooseRooms.ts';
import type { FigureRooms } from '../figure/FigurePicture.tsx';
import type { FigureRun } from '../figure/FigureRun.ts';
import { playSteps, type PlayedStep } from '../figure/playSteps.ts';
import { LANGUAGE_TAGS, type SiteLanguage } from '../words.ts';

export interface FigureMeasures {
  /** Null if the picture does not fit. */
  readonly rooms: FigureRooms | null;
  /** The longest caption. */
  readonly reserve: string;
  /** The simulated time from the first step to the last one, for the value that takes longest. */
  readonly spanUs: number;
}

addStrings(LANGUAGE_TAGS.en, {
  headline: outcomeEnglish,
  momentCaption: captionEnglish,
  momentLabel: labelEnglish,
});
addStrings(LANGUAGE_TAGS.zh, {
  headline: outcomeChinese,
  momentCaption: captionChinese,
  momentLabel: labelChinese,
});

export function sharedCaptionOf(state: LessonState, language: SiteLanguage): string {
  return describeStep(state, language, translatorFor(LANGUAGE_TAGS[language]));
}

/**
 * @param run its pace must be stepwise
 * @param indices the values of the setting to step through
 * @throws Error if one of the values does not reach its last step
 */
export async function measureFigure(
  run: FigureRun,
  indices: Iterable<number>,
  chart: FigureChart | null,
  language: SiteLanguage,
): Promise<FigureMeasures> {
  const values: (readonly PlayedStep[])[] = [];
  for (const value of indices) values.push(await playSteps(run, value));
  const steps = values.flat();
  const captions = steps.map(({ state }) => sharedCaptionOf(state.lesson, language));
  const times = values.map((own) => own.map(({ facts }) => facts.summary.nowUs));
  return {
    rooms: findRooms(chart === null ? steps : [], language),
    reserve: captions.toSorted((a, b) => b.length - a.length)[0] ?? '',
    spanUs: Math.max(...times.map((own) => Math.max(...own) - Math.min(...own))),
  };
}

function findRooms(steps: readonly PlayedStep[], language: SiteLanguage): FigureRooms | null {
  try {
    return chooseRooms(steps, language);
  } catch {
    return null;
  }
}
