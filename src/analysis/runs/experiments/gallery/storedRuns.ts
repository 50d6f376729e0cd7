/** The results of the gallery's experiments, which are stored so that those experiments open at once. */
import { unwrapOrThrow } from '../../../../model/formats/InputError.ts';
import type { RunMetrics } from '../../../../model/protocol/Measuring.ts';
import { areEqual } from '../../compare/both.ts';
import { ManyRuns } from '../ManyRuns.ts';
import { galleryQuestion, type GalleryName } from './galleryQuestions.ts';

export interface StoredRuns {
  /** The fields that have the same value in all runs. */
  readonly shared: Partial<RunMetrics>;
  readonly runs: readonly (readonly [choice: number, seed: number, own: Partial<RunMetrics>])[];
}

/** Each question of the gallery has one case. */
export function packRuns(many: ManyRuns): StoredRuns {
  const all = many
    .batches()
    .flatMap(({ choice, seed, runs }) => runs.map((run) => ({ choice, seed, run })));
  const isShared = ([name, value]: [string, unknown]): boolean =>
    all.every(({ run }) => areEqual([run[name as keyof RunMetrics], value]));
  const shared = Object.fromEntries(Object.entries(all[0]?.run ?? {}).filter(isShared));
  const ownOf = (run: RunMetrics): Partial<RunMetrics> =>
    Object.fromEntries(Object.entries(run).filter(([name]) => !(name in shared)));
  return { shared, runs: all.map(({ choice, seed, run }) => [choice, seed, ownOf(run)]) };
}

/** Returns the gallery's experiment with all its runs finished. */
export async function loadGalleryRuns(name: GalleryName): Promise<ManyRuns> {
  const { importResults } = await import('./importResults.ts');
  const file = (await importResults(name)) as {
    readonly default: StoredRuns;
  };
  const { shared, runs } = file.default;
  const many = unwrapOrThrow(ManyRuns.of(galleryQuestion(name)));
  for (const [choice, seed, own] of runs)
    many.add({ choice, seed, runs: [{ ...shared, ...own } as RunMetrics] });
  return many;
}
