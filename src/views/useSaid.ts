import { formatBytes, formatWhole } from '../charts/formatQuantity.ts';
import { formatDuration } from '../charts/time/formatTime.ts';
import type { Said } from '../formats/lessons/Lesson.ts';
import type { SayFigure } from '../lessons/sayStep.ts';
import { useSettings } from '../store/settings.ts';

/** Returns a function that picks the current language from a lesson's own bilingual text. */
export function useSaid(): (said: Said) => string {
  const language = useLanguage();
  return (said) => said[language];
}

export function useLanguage(): keyof Said {
  return useSettings((settings) => (settings.language === 'en' ? 'en' : 'zh'));
}

export const sayFigure: SayFigure = (value, unit) => {
  if (unit === 'us') return formatDuration(value);
  return unit === 'bytes' ? formatBytes(value) : formatWhole(value);
};
