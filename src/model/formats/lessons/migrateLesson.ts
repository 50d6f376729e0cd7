/** Migrates a lesson file from an earlier format version. */
import { CLAIM_ALIASES } from './lessonAliases.ts';

export const LESSON_VERSION = 4;

/**
 * In version 1, which has no `version` field, the metric `atRisk` meant what is now called
 * `unreplicated`. `engine11Rules.ts` has the step to version 4, which follows the validation.
 */
export function migrateLesson(text: string, lesson: unknown): unknown {
  const version: unknown = Reflect.get(Object(lesson), 'version') ?? 1;
  if (version !== 1 || !text.includes('atRisk')) return lesson;
  return JSON.parse(JSON.stringify(lesson), (key, value: unknown) => {
    if (typeof value !== 'string') return value;
    if (CLAIM_ALIASES.original(key) === 'figure' && value === 'atRisk') return 'unreplicated';
    return value.replaceAll('{atRisk}', '{unreplicated}');
  });
}
