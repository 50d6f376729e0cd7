/** The state of the test of a solution that the page shows. `playTest.ts` plays it. */
import { createWorkspaceStore } from '../session/scoped.ts';
import { useScopedStore } from '../session/context.ts';

export interface ShownTest {
  /**
   * Unless this is `none`, the open run is the test and not the learner's own, so no action is
   * possible. After `playing`, the page stays at the end of the test.
   */
  readonly phase: 'none' | 'playing' | 'ended';
  /** For each goal, whether it is met. Null or absent while the test has not decided it. */
  readonly decided: readonly (boolean | null)[];
  /** The goal whose own faults are shown, or null for the continuation of the learner's run. */
  readonly goal: number | null;
}

export const NO_TEST: ShownTest = { phase: 'none', decided: [], goal: null };

export const shownTestStore = createWorkspaceStore<ShownTest>(() => NO_TEST);

export function useShownTest<T>(select: (test: ShownTest) => T): T {
  return useScopedStore(shownTestStore, select);
}

export function isTestShown({ phase }: ShownTest): boolean {
  return phase !== 'none';
}
