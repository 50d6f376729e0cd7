import type { Question } from '../../../model/formats/questions/Question.ts';
import { splitSettings, type Setting } from '../../../model/formats/settings/Setting.ts';

/** Replaces some of the settings that all runs share. If `added` is empty, they are only removed. */
export function withGiven(
  question: Question,
  isReplaced: (setting: Setting) => boolean,
  added: string,
): Question {
  const kept = splitSettings(question.settings).filter((one) => !isReplaced(one));
  const texts = [...kept.map(({ text }) => text), added].filter((text) => text !== '');
  return { ...question, settings: texts.join('; ') };
}
