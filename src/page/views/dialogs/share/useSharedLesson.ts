import { ok } from '../../../../model/base/Result.ts';
import type { Lesson } from '../../../../model/formats/lessons/Lesson.ts';
import { linkOnPage } from '../../../../model/formats/runs/link.ts';
import { LESSON_SEED, useLesson } from '../../../store/lesson/lesson.ts';
import { writeLessonAddress } from '../../../store/lesson/lessonAddress.ts';
import { useEncodedLesson } from '../../shared/qr/useEncodedLesson.ts';
import { useLocalized } from '../../shared/labels/useLocalized.ts';

/** What every form of sharing a lesson receives. */
export interface SharedLesson {
  readonly lesson: Lesson;
  readonly seed: number;
  readonly isBuiltIn: boolean;
  /** The URL fragment that names a built-in lesson, or null for any other lesson. */
  readonly address: string | null;
  readonly title: string;
  /** It is empty until the link has been made, and if the lesson is too long for a link. */
  readonly link: string;
  readonly isTooLong: boolean;
}

/** The link of a built-in lesson names the lesson. The link of any other lesson contains it. */
export function useSharedLesson(lesson: Lesson, isBuiltIn: boolean): SharedLesson {
  const title = useLocalized()(lesson.title);
  const seed = useLesson(({ state }) => state?.seed ?? LESSON_SEED);
  const encoded = useEncodedLesson(isBuiltIn ? null : lesson);
  const address = isBuiltIn ? writeLessonAddress({ lesson, at: 0, seed }) : null;
  const made = address === null ? encoded : ok(address);
  const link = made?.ok ? linkOnPage(location.origin + location.pathname, made.value) : '';
  return {
    lesson,
    seed,
    isBuiltIn,
    address,
    title,
    link,
    isTooLong: made?.ok === false,
  };
}
