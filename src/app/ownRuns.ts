import type { OfferedRun } from '../views/start/OfferedRun.ts';

export interface OwnRun extends Pick<OfferedRun, 'name' | 'title' | 'picture' | 'nodes'> {
  /** Its file is fetched when somebody opens it. */
  readonly load: () => Promise<{ readonly text: string }>;
}

/** The saved runs of whoever builds the page. `scripts/ownCourse.mjs` writes this module anew from their folder. */
export const OWN_RUNS: readonly OwnRun[] = [];
