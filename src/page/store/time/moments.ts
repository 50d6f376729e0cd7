import type { Moment } from '../../../model/protocol/moments/Moment.ts';
import { createRunStore } from '../session/scoped.ts';

/** The moments of the open branch up to its head, in order of time. A bridge's run has none. */
export const momentsStore = createRunStore<{ readonly moments: readonly Moment[] }>(() => ({
  moments: [],
}));
