import type { Lesson } from '../../model/formats/lessons/Lesson.ts';
import { lessonContents } from '../../model/formats/lessons/recordedBranches.ts';
import { writeLesson } from '../../model/formats/lessons/writeLesson.ts';
import { warnOfSecrets } from '../store/warnOfSecrets.ts';
import { download } from './download.ts';
import { lessonFileName } from './lessonFileName.ts';

/** Downloads a lesson's file, and warns if it contains a secret. */
export function saveLessonFile(lesson: Lesson): void {
  download(
    new Blob([writeLesson(lesson)], { type: 'application/json' }),
    `${lessonFileName(lesson)}.json`,
  );
  warnOfSecrets(lessonContents(lesson));
}
