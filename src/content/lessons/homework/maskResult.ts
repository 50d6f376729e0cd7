/** Replaces the passwords that a student typed. An exercise's own passwords stay, because its goals need them. */
import type { StudentResult } from '../../../model/formats/homework/StudentResult.ts';
import type { Lesson } from '../../../model/formats/lessons/Lesson.ts';
import { withPlaceholders, type Masked } from '../../../model/formats/secrets/withPlaceholders.ts';

export function maskResult(
  result: StudentResult,
  lessons: readonly Lesson[],
): Masked<StudentResult> {
  const masked = result.works.map((work) =>
    withPlaceholders(
      work,
      lessons.find(({ name }) => name === work.exercise),
    ),
  );
  const works = masked.map(({ data }) => data);
  return {
    data: works.every((work, at) => work === result.works[at]) ? result : { ...result, works },
    hasChangedData: masked.some(({ hasChangedData }) => hasChangedData),
  };
}
