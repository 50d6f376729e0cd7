import type { Hazard, HazardSummary } from '../Hazard.ts';

const UNCOUNTED = ['rejectedSentinels', 'fewerDatabases', 'listedTwice'] as const;

type CountedHazard = Hazard & { readonly id: Exclude<Hazard['id'], (typeof UNCOUNTED)[number]> };

/** The hazards that the metric `unsafeStates` counts. Counting another kind would change students' marks. */
export function listCountedHazards({ hazards = [] }: HazardSummary): readonly CountedHazard[] {
  return hazards.filter((hazard): hazard is CountedHazard =>
    UNCOUNTED.every((id) => id !== hazard.id),
  );
}
