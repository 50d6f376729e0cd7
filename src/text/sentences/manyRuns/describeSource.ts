/** Compares an experiment of the gallery with the publication that it repeats. */
import { galleryNameOf } from '../../../analysis/runs/experiments/gallery/galleryQuestions.ts';
import type { ManyRuns } from '../../../analysis/runs/experiments/ManyRuns.ts';
import type { T } from '../../i18n/translate.ts';

/** The Cluster specification's example has five masters with one replica each. */
const EXAMPLE_CHOICE = 'masters 5';

export function describeSource(t: T, many: ManyRuns): readonly string[] {
  const name = galleryNameOf(many.question);
  if (name === 'jepsen') return [t('runs.sourceJepsen')];
  const runs = many.played(many.question.choices.indexOf(EXAMPLE_CHOICE), 0);
  if (name !== 'secondFailure' || runs.length === 0) return [];
  const share = runs.filter(({ metrics }) => metrics.isFailing).length / runs.length;
  return [t('runs.sourceSpecification', { percent: (100 * share).toFixed(1), runs: runs.length })];
}
