/** Writes a lesson in the current file format. `readLesson` reads it with the same content ID. */
import { isRecord } from '../../base/isRecord.ts';
import type { Lesson } from './Lesson.ts';
import { LESSON_VERSION } from './migrateLesson.ts';

/** The fields that hold a text in both languages. */
const TEXTS = new Set(['title', 'text', 'question', 'feedback']);

/** @param indent 0 writes one line, for a link */
export function writeLesson(lesson: Lesson, indent = 2, version = LESSON_VERSION): string {
  const { branches, ...others } = lesson;
  // The second `version` replaces that of a file in an earlier format, and keeps the first place.
  const file = Object.assign({ version: 0 }, others, { version });
  const short: object = JSON.parse(JSON.stringify(file, shortenText));
  return JSON.stringify({ ...short, branches }, null, indent);
}

function shortenText(key: string, value: unknown): unknown {
  const isOneText = TEXTS.has(key) && isRecord(value) && value['en'] === value['zh'];
  return isOneText ? (value['en'] ?? value) : value;
}
