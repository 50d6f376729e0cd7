import type { Lesson } from '../../model/formats/lessons/Lesson.ts';
import { settingsStore } from '../store/settings.ts';

/** File systems allow 255 bytes, and a character takes at most four. */
const CHARS_MAX = 56;

/** Returns the name of a lesson's exported files, without an extension: its title in the page's language. */
export function lessonFileName({ name, title }: Pick<Lesson, 'name' | 'title'>): string {
  const text = settingsStore.getState().language === 'en' ? title.en : title.zh;
  const words =
    text
      .toLowerCase()
      .replaceAll(/['’]/g, '')
      .match(/[\p{L}\p{M}\p{N}]+/gu) ?? [];
  return Array.from(words.join('-')).slice(0, CHARS_MAX).join('').replace(/-$/, '') || name;
}
