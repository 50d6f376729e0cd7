import { useEffect, useState } from 'react';
import { encodeLessonLink } from '../../../../model/formats/lessons/lessonLink.ts';
import { streamCodec } from '../../../../model/formats/runs/streamCodec.ts';
import type { Answer } from '../../../../model/protocol/messages.ts';
import type { Lesson } from '../../../../model/formats/lessons/Lesson.ts';

/** @returns null until this lesson has been encoded */
export function useEncodedLesson(lesson: Lesson | null): Answer<string> | null {
  const [made, setMade] = useState<{ lesson: Lesson; link: Answer<string> } | null>(null);
  useEffect(() => {
    if (lesson === null) return;
    void encodeLessonLink(lesson, streamCodec).then((link) => setMade({ lesson, link }));
  }, [lesson]);
  return made?.lesson === lesson ? made.link : null;
}
