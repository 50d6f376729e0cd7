/** The texts and links that a running figure and its still picture share. */
import { formatStep, stepText, type FormatMetric } from '../../../content/lessons/formatStep.ts';
import type { LessonState } from '../../../content/lessons/LessonState.ts';
import type { RunFacts } from '../../../model/protocol/claims/RunFacts.ts';
import { formatMetric } from '../../views/shared/labels/useLocalized.ts';
import type { SiteLanguage } from '../words.ts';

/** A number stays on one line with its unit. */
const unbroken: FormatMetric = (value, unit) => formatMetric(value, unit).replaceAll(' ', '\u00a0');

export function captionOf(state: LessonState, language: SiteLanguage): string {
  return stepText(state, language, unbroken);
}

/** The value of a lesson metric, for a number in a chapter's text. */
export function metricText(metric: string, facts: RunFacts): string {
  return formatStep({ en: `{${metric}}`, zh: '' }, 'en', facts, unbroken);
}

/**
 * A Chinese page opens the playground in Chinese. An English page leaves the reader's choice.
 *
 * @param options the options of a link to a run, such as its title
 */
export function playgroundUrl(
  root: string,
  payload: string,
  language: SiteLanguage,
  options: Record<string, string>,
): string {
  const query = new URLSearchParams({ ...options, ...(language === 'zh' && { lang: language }) });
  return `${root}#${payload}?${query}`;
}
