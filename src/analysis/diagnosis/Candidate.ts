/** A change of a run's history that might prevent a harm. */
import type { Element } from '../../protocol/Diagnosis.ts';
import type { WhatIfRun } from './WhatIfRun.ts';

/**
 * How unexpected an element is, the most telling first: a time-out shorter than an answer, the manner in which something
 * was done, a setting, an unusual deed. A machine may be lost anywhere: that explains a harm only if nothing else does.
 */
export const CAUSE_PRIORITY = ['relation', 'manner', 'setting', 'deed', 'loss', 'lack'] as const;
export type CausePriority = (typeof CAUSE_PRIORITY)[number];

export interface Candidate {
  readonly element: Element;
  readonly surprise: CausePriority;
  /** From here on the changed run may go otherwise; 0 = from its start. */
  readonly fromUs: number;
  readonly change: (run: WhatIfRun) => WhatIfRun;
}
