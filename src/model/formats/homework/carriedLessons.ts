/**
 * An assignment's link carries the lecturer's own lessons: each lesson's link follows it after a dot.
 * The assignment lists such a lesson under a name that is derived from the lesson's text, so a carried
 * lesson takes the place of neither a built-in exercise nor another version of itself.
 */
import { fnv1a } from '../../base/fnv.ts';
import { fail, ok } from '../../base/Result.ts';
import type { Answer } from '../../protocol/messages.ts';
import { withoutEngine11Rules } from '../lessons/engine11Rules.ts';
import type { Lesson } from '../lessons/Lesson.ts';
import { decodeLessonLink, encodeLessonLink } from '../lessons/lessonLink.ts';
import { readLesson } from '../lessons/readLesson.ts';
import { writeLesson } from '../lessons/writeLesson.ts';
import { damaged, LINK_CHARS_MAX, tooLong } from '../runs/link.ts';
import { streamCodec } from '../runs/streamCodec.ts';
import { readAssignmentLink, writeAssignmentLink, type Assignment } from './Assignment.ts';

const PREFIX = 'own-lesson-';
/** The browser stores the text of each carried lesson beside the student's work. */
const TEXT_CHARS_MAX = 200_000;

export interface CarryingAssignment {
  readonly assignment: Assignment;
  readonly lessons: readonly Lesson[];
}

export function carriedCopyOf(lesson: Lesson): Lesson {
  // Reading puts the fields in the order that they will have when the link is opened.
  const read = readLesson(writeLesson({ ...lesson, name: PREFIX }, 0));
  if (typeof read === 'string') throw new Error(read);
  // A migrated lesson keeps the name under which earlier assignments and results list it.
  const text = read.engine11Rules
    ? writeLesson(withoutEngine11Rules(read), 0, 3)
    : writeLesson(read, 0);
  const letters = Array.from(fnv1a(text).toString(26), (digit) =>
    String.fromCharCode(97 + Number.parseInt(digit, 26)),
  );
  return { ...read, name: PREFIX + letters.join('') };
}

export function isCarriedName(name: string): boolean {
  return name.startsWith(PREFIX);
}

export async function writeCarryingLink({
  assignment,
  lessons,
}: CarryingAssignment): Promise<Answer<string>> {
  const parts = [writeAssignmentLink(assignment)];
  for (const lesson of lessons) {
    const link = checkSize(lesson) ?? (await encodeLessonLink(lesson, streamCodec));
    if (!link.ok) return link;
    parts.push(link.value);
  }
  const link = parts.join('.');
  return link.length > LINK_CHARS_MAX ? fail(tooLong('assignment', link.length)) : ok(link);
}

export async function readCarryingLink(link: string): Promise<Answer<CarryingAssignment>> {
  if (link.length > LINK_CHARS_MAX) return fail(tooLong('assignment', link.length));
  const read = readAssignmentLink(link);
  if (!read.ok) return read;
  const lessons: Lesson[] = [];
  for (const [part] of link.matchAll(/(?<=\.)l\d+\.\w*\.[\w-]*/g)) {
    const lesson = await decodeLessonLink(part, streamCodec);
    if (!lesson.ok) return lesson;
    const refusal = checkSize(lesson.value);
    if (refusal !== null) return refusal;
    const carried = carriedCopyOf(lesson.value);
    if (!read.value.exercises.includes(carried.name))
      return fail(damaged('it has a lesson that the assignment does not list'));
    lessons.push(carried);
  }
  return ok({ assignment: read.value, lessons });
}

function checkSize(lesson: Lesson): Answer<never> | null {
  const { length } = writeLesson(withoutEngine11Rules(lesson), 0);
  if (length <= TEXT_CHARS_MAX) return null;
  const text = `This lesson is too large for an assignment: it has ${length} characters, but the limit is ${TEXT_CHARS_MAX}.`;
  return fail({ code: 'linkTooLong', text, params: { length, max: TEXT_CHARS_MAX } });
}
