import type { DangerousStep } from '../../../src/model/protocol/DangerousStep.ts';
import type { StepSearch } from '../Attempt.ts';
import { DATA_SEARCHES } from './dataSearches.ts';
import { MEMBER_SEARCHES } from './memberSearches.ts';
import { ROLE_SEARCHES } from './roleSearches.ts';
import { SENTINEL_SEARCHES } from './sentinelSearches.ts';
import { SLOT_SEARCHES } from './slotSearches.ts';

export const STEP_SEARCHES: Readonly<Record<DangerousStep, StepSearch>> = {
  ...ROLE_SEARCHES,
  ...SENTINEL_SEARCHES,
  ...MEMBER_SEARCHES,
  ...SLOT_SEARCHES,
  ...DATA_SEARCHES,
};
