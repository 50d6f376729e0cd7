/** Starts with the strings of the first picture in English; all others, and another language, are fetched. */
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

/** Changes the language; a chunk that cannot be loaded (offline) leaves the former one. */
export async function speak(language: string): Promise<void> {
  if (!knowsLanguage(language)) {
    const words = await import('./words.ts').then((all) => all.loadChinese()).catch(() => null);
    if (words === null) return;
    addWords(language, words);
  }
  speakIn(language);
  document.documentElement.lang = language;
}
