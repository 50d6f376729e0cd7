/** Describes the open lesson for the address bar, the QR code and Share, if the user supplied it. */
import { containsSecret } from '../../../model/formats/containsSecret.ts';
import type { Lesson } from '../../../model/formats/lessons/Lesson.ts';
import { encodeLessonLink } from '../../../model/formats/lessons/lessonLink.ts';
import { lessonContents } from '../../../model/formats/lessons/recordedBranches.ts';
import { writeLesson } from '../../../model/formats/lessons/writeLesson.ts';
import { streamCodec } from '../../../model/formats/runs/streamCodec.ts';
import { lessonStore } from './lesson.ts';
import type { Workspace } from '../session/session.ts';

export function describeOwnLesson(workspace: Workspace, lesson: Lesson): void {
  if (lessonStore.get(workspace).supplied?.lesson === lesson) return;
  const text = writeLesson(lesson, 0);
  const supplied = { lesson, text, link: null, hasSecret: containsSecret(lessonContents(lesson)) };
  lessonStore.set(workspace, { supplied });
  void encodeLessonLink(lesson, streamCodec).then((link) => {
    if (lessonStore.get(workspace).supplied === supplied)
      lessonStore.set(workspace, { supplied: { ...supplied, link: link.ok ? link.value : '' } });
  });
}
