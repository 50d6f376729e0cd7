/** Coordinates the headline's buttons that can lose data with the diagnosis for which they wait. */
import { createRunStore } from '../session/scoped.ts';

interface RecoverySearch {
  /** Whether the headline holds back a button. The diagnosis then runs as soon as it can. */
  readonly isAwaited: boolean;
  /** Whether the latest request for a diagnosis has failed, so that waiting would never end. */
  readonly hasFailed: boolean;
}

export const recoverySearchStore = createRunStore<RecoverySearch>(() => ({
  isAwaited: false,
  hasFailed: false,
}));
