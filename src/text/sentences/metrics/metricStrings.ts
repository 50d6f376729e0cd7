/** Builds the string tables' entries for the metrics from the catalogue's texts. */
import type { CatalogueName } from '../../../model/formats/questions/metrics.ts';
import type { ClaimMetricName } from '../../../model/protocol/claims/metricNames.ts';
import type { ExperimentTexts, LessonTexts } from '../../../model/protocol/metrics/Metric.ts';

type Texts = Partial<ExperimentTexts & LessonTexts>;
type Rows = Readonly<Record<string, Texts | { readonly english: Texts }>>;
type Strings<Key extends string> = Readonly<Record<Key, string>>;

/** Returns strings such as `noun_lostWrites`. */
export function experimentStrings(
  rows: Rows,
): Strings<`${keyof ExperimentTexts}_${CatalogueName}`> {
  return stringsOf(rows, ['name', 'noun', 'event']);
}

/** Returns strings such as `subject_lostWrites`. */
export function lessonStrings(rows: Rows): Strings<`subject_${ClaimMetricName}`> {
  return stringsOf(rows, ['subject']);
}

function stringsOf<Key extends string>(rows: Rows, forms: readonly (keyof Texts)[]): Strings<Key> {
  const strings = Object.entries(rows).flatMap(([metric, row]) =>
    forms.map((form) => [`${form}_${metric}`, ('english' in row ? row.english : row)[form]]),
  );
  return Object.fromEntries(strings.filter(([, text]) => text !== undefined));
}
