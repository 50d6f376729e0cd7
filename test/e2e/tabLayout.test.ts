import { gateSampleOf } from '../support/sampleOf.ts';
import { LAPTOP } from './layout/layoutFaults.ts';
import { testTabLayouts } from './layout/testTabLayouts.ts';

const CASES = [
  ['a cluster with two faults', 'English'],
  ['Sentinels with two faults', 'Chinese'],
] as const;

for (const [state, language] of gateSampleOf(CASES, 1)) testTabLayouts(state, language, [LAPTOP]);
