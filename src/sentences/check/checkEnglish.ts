import type { T } from '../../i18n/translate.ts';
import { nodeEnglish } from '../nodeEnglish.ts';
import { english as safety } from '../safety/english.ts';
import { english as texts } from '../texts/english.ts';
import { english as check } from './checkStrings.ts';

/** Registers the strings of `slotscope check`, and returns the translate function. */
export function checkEnglish(): T {
  return nodeEnglish({ check, safety, texts });
}
