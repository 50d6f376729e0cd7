import type { CatalogueName } from '../../../model/formats/questions/metrics.ts';
import type { ExperimentTexts } from '../../../model/protocol/metrics/Metric.ts';

type Strings = Readonly<Record<`${keyof ExperimentTexts}_${CatalogueName}`, string>>;

/** Turns the texts of the metrics into strings such as `noun_lostWrites`. */
export function experimentStrings(
  texts: readonly (readonly [metric: string, texts: Partial<ExperimentTexts>])[],
): Strings {
  const strings = texts.flatMap(([metric, { name, noun, event }]) =>
    Object.entries({ name, noun, event }).map(([form, text]) => [`${form}_${metric}`, text]),
  );
  return Object.fromEntries(strings.filter(([, text]) => text !== undefined)) as Strings;
}
