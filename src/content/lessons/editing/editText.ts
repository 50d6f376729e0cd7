import { SUGGESTED_TEXT } from '../../../model/formats/lessons/placeholders.ts';
import type { LocalizedText } from '../../../model/protocol/LocalizedText.ts';
import { isAgainCaption } from './againCaption.ts';
import { withStep, type Outline } from './Outline.ts';

type Language = keyof LocalizedText;

/** A translated text changes in the given language only. Any other text changes in both. */
export function editText(text: LocalizedText, language: Language, typed: string): LocalizedText {
  return text.en === text.zh ? { en: typed, zh: typed } : { ...text, [language]: typed };
}

export function editTitle(outline: Outline, language: Language, typed: string): Outline {
  const { lesson } = outline;
  return { ...outline, lesson: { ...lesson, title: editText(lesson.title, language, typed) } };
}

/** An empty caption restores the suggestion, if the selected step has a moment to describe. */
export function editCaption(outline: Outline, language: Language, typed: string): Outline {
  return withStep(outline, (step) => {
    const isSuggested = typed.trim() === '' && step.moment !== undefined;
    const caption = isSuggested ? SUGGESTED_TEXT[language] : typed;
    // The translation of a proposed caption would be outdated once the author rewrites it.
    if (isAgainCaption(step.text)) return { ...step, text: { en: caption, zh: caption } };
    return { ...step, text: editText(step.text, language, caption) };
  });
}
