import {
  CONFIDENCE_PERCENT,
  type Forecast,
  type RequirementForecast,
} from '../../../analysis/runs/experiments/forecast.ts';
import type { Question } from '../../../model/formats/questions/Question.ts';
import type { T } from '../../i18n/translate.ts';
import { describeCase, describeChoice } from './describeQuestion.ts';
import { metricTitle } from '../metrics/metricTexts.ts';

/**
 * Describes how certain the verdict of an unfinished experiment is. While the verdict is undecided,
 * one line for each choice follows the first sentence.
 */
export function describeForecast(t: T, question: Question, forecast: Forecast): readonly string[] {
  const { seeds, plannedSeeds, choices, isDecided } = forecast;
  const facts = { seeds, plannedSeeds, confidence: CONFIDENCE_PERCENT };
  if (question.requirements.length === 0) return [t('runs.forecastNoRequirements', facts)];
  if (isDecided) return [t('runs.forecastDecided', facts)];
  const lines = choices.map(({ status, open }, index) => {
    const choice = describeChoice(t, question.choices[index] ?? '');
    const [worst] = open.toSorted((a, b) => excessOf(b) - excessOf(a));
    if (worst === undefined) return t(`runs.forecast_${status}`, { choice });
    const { result, least, most, allowed } = worst;
    return t(allowed === 0 ? 'runs.forecastRangeEveryRun' : 'runs.forecastRange', {
      choice,
      least,
      most,
      allowed,
      metric: metricTitle(t, result.metric),
      case: describeCase(t, question.cases[result.case], question),
    });
  });
  return [t('runs.forecastUndecided', facts), ...lines];
}

function excessOf({ most, allowed }: RequirementForecast): number {
  return most - allowed;
}
