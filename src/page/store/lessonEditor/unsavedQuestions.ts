/** The questions that the author has begun to write or change, but has not saved to the lesson. */
import { isRecord } from '../../../model/base/isRecord.ts';
import type { Outline } from '../../../content/lessons/editing/Outline.ts';
import type { Prediction, Step } from '../../../model/formats/lessons/Lesson.ts';
import type { LocalizedText } from '../../../model/protocol/LocalizedText.ts';
import { work } from '../work/work.ts';

const PREFIX = 'lessonQuestions.';

export interface QuestionFields {
  readonly prediction: Prediction;
  /** The number of steps from the question to the step that reveals its answer. */
  readonly revealsAfter: number;
}

interface UnsavedQuestion extends QuestionFields {
  /** Steps have no IDs, so a step is found by its caption or, once that is edited, by its index. */
  readonly caption: string;
  readonly at: number;
  /** The step's saved question when the author began. If that has changed, this entry is not used. */
  readonly replaces: string;
}

type Selection = Pick<Outline, 'lesson' | 'at'>;

export function findUnsavedQuestion(draftId: string, selection: Selection): QuestionFields | null {
  return listOf(draftId).find((entry) => belongsTo(entry, selection)) ?? null;
}

/** @param fields null discards the unsaved question of the selected step */
export function setUnsavedQuestion(
  draftId: string,
  selection: Selection,
  fields: QuestionFields | null,
): void {
  const { lesson, at } = selection;
  const step = lesson.steps[at];
  const others = listOf(draftId).filter((entry) => !belongsTo(entry, selection));
  const place = { at, caption: wordsOf(step?.text), replaces: questionOf(step) };
  work.write(PREFIX + draftId, fields === null ? others : [{ ...fields, ...place }, ...others]);
}

function belongsTo(entry: UnsavedQuestion, { lesson: { steps }, at }: Selection): boolean {
  const hasCaption = (step?: Step): boolean => wordsOf(step?.text) === entry.caption;
  const moved = hasCaption(steps[entry.at]) ? -1 : steps.findIndex(hasCaption);
  return at === (moved < 0 ? entry.at : moved) && entry.replaces === questionOf(steps[at]);
}

function questionOf(step: Step | undefined): string {
  return wordsOf(step?.prediction?.question);
}

function wordsOf(text: LocalizedText | undefined): string {
  return text === undefined ? '' : `${text.en}\n${text.zh}`;
}

function listOf(draftId: string): readonly UnsavedQuestion[] {
  const stored = work.read(PREFIX + draftId);
  return Array.isArray(stored) ? stored.filter(isShowable) : [];
}

/** Checks what the form displays. `readLesson` checks the rest when the question is saved. */
function isShowable(entry: unknown): entry is UnsavedQuestion {
  if (!isRecord(entry) || !isRecord(entry['prediction'])) return false;
  const { question, options } = entry['prediction'];
  return (
    Number.isInteger(entry['revealsAfter']) &&
    isText(question) &&
    Array.isArray(options) &&
    options.every((option) => isRecord(option) && isText(option['text']))
  );
}

function isText(text: unknown): boolean {
  return isRecord(text) && typeof text['en'] === 'string' && typeof text['zh'] === 'string';
}
