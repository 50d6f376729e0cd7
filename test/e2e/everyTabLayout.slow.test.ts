import { SAMPLE_SEED, sampleOf } from '../support/sampleOf.ts';
import { LANGUAGES } from './layout/chooseCases.ts';
import { LAPTOP, PHONE, PRESENTING } from './layout/layoutFaults.ts';
import { TAB_STATES, testTabLayouts } from './layout/testTabLayouts.ts';
import { samplePairs } from './samplePairs.ts';

const STATES = Object.keys(TAB_STATES);
/** The screen on which axe runs changes after each state has had both languages. */
const ROUND = Math.floor(SAMPLE_SEED / (STATES.length * LANGUAGES.length));

for (const [state, language] of samplePairs(STATES, LANGUAGES, 1))
  testTabLayouts(state, language, sampleOf([LAPTOP, PRESENTING, PHONE], 1, ROUND));
