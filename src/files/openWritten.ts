import type { Lesson } from '../formats/lessons/Lesson.ts';
import { readLesson } from '../formats/lessons/readLesson.ts';
import { setupsOf } from '../formats/lessons/setupOf.ts';
import { askHost } from '../store/link/link.ts';
import { notify } from '../store/notices.ts';
import { playLesson } from '../store/lesson/playLesson.ts';

/** A lesson that somebody brought. @returns false when it was refused: it has a fault, whose cause is told */
export async function openWritten(text: string): Promise<boolean> {
  const lesson = readLesson(text);
  const why = typeof lesson === 'string' ? lesson : await refuseWorlds(lesson);
  if (why === null && typeof lesson !== 'string') return playLesson(lesson);
  notify('lessonBad', 'bad', { why: why ?? '' });
  return false;
}

/** Only the host knows which settings there are, and what they may be. @returns the first that no node can have */
async function refuseWorlds(lesson: Lesson): Promise<string | null> {
  for (const [place, setup] of setupsOf(lesson)) {
    const tried = await askHost('run.try', { setup, inputs: [], untilUs: 0 });
    if (!tried.ok) return `${place}: ${tried.error.text}`;
  }
  return null;
}
