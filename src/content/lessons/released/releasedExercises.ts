/**
 * The built-in exercises of earlier releases, by whose rules the class table judges work from those
 * releases. Each file has one exercise on a line, without the texts that the table does not show.
 */
import { withEngine11Rules } from '../../../model/formats/lessons/engine11Rules.ts';
import type { Lesson } from '../../../model/formats/lessons/Lesson.ts';

export async function loadReleasedExercises(): Promise<readonly Lesson[]> {
  const { default: exercises } = await import('./962a6d75.json', { with: { type: 'json' } });
  return (exercises as unknown as readonly Lesson[]).map(withEngine11Rules);
}
