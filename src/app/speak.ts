/**
 * Registers the English strings for the first paint. The other strings and languages are loaded on
 * demand.
 */
import { addWords, knowsLanguage } from '../i18n/translate.ts';
import { sayAgain, speakIn } from '../i18n/useT.ts';
import { loadBeforeLaterParts } from '../ui/later.tsx';
import { firstWords } from './firstWords.ts';

export async function startSpeaking(language: string): Promise<void> {
  addWords('en', firstWords);
  loadBeforeLaterParts(async () => {
    const { english } = await import('./words.ts');
    addWords('en', english);
    sayAgain();
  });
  await speak(language);
}

/** Switches the language. If its chunk cannot be loaded (offline), the current language stays. */
export async function speak(language: string): Promise<void> {
  if (!knowsLanguage(language)) {
    const words = await import('./words.ts').then((all) => all.loadChinese()).catch(() => null);
    if (words === null) return;
    addWords(language, words);
  }
  speakIn(language);
  document.documentElement.lang = language;
}
