/** Keeps a lesson from a file or a link apart from a built-in exercise that has the same name. */
import { contentIdOf } from '../../model/formats/lessons/contentIdOf.ts';
import { withoutEngine11Rules } from '../../model/formats/lessons/engine11Rules.ts';
import type { Lesson } from '../../model/formats/lessons/Lesson.ts';
import { readLesson } from '../../model/formats/lessons/readLesson.ts';
import { writeLesson } from '../../model/formats/lessons/writeLesson.ts';
import { EXERCISES } from './courses.ts';
import { RELEASED_VERSIONS } from './released/releasedVersions.table.ts';

const known = new WeakMap<Lesson, Lesson | null>();

/** Returns the built-in exercise of which a lesson is an unchanged copy, including its texts. */
export function builtInOf(lesson: Lesson): Lesson | null {
  const namesake = namesakeOf(lesson);
  if (namesake === undefined || namesake === lesson) return namesake ?? null;
  if (!known.has(lesson))
    known.set(lesson, normalText(lesson) === normalText(namesake) ? namesake : null);
  return known.get(lesson) ?? null;
}

/** Reading a lesson puts its nested fields in one order. */
function normalText(lesson: Lesson): string {
  const read = readLesson(writeLesson(withoutEngine11Rules(lesson), 0));
  return typeof read === 'string' ? read : writeLesson(read, 0);
}

/**
 * Returns the name under which the learner's work on a lesson is stored. A changed copy of a built-in
 * exercise has a name of its own, so that it cannot alter that exercise's answers, hints or mark.
 *
 * @param content the content ID, if the key also has one. A different ID already makes the key unique.
 */
export function workNameOf(lesson: Lesson, content?: string): string {
  const { name } = lesson;
  const namesake = namesakeOf(lesson);
  if (namesake === undefined || builtInOf(lesson) !== null) return name;
  const isShared =
    content === undefined ||
    content === contentIdOf(namesake) ||
    RELEASED_VERSIONS.some(([one, id]) => one === name && id === content);
  return isShared ? `${name}_copy` : name;
}

function namesakeOf({ name }: Lesson): Lesson | undefined {
  return EXERCISES.find((one) => one.name === name);
}
