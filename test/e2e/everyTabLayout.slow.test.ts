import { test } from '@playwright/test';
import { LAPTOP, PHONE, PRESENTING } from './layout/layoutFaults.ts';
import { TAB_STATES, testTabLayouts } from './layout/testTabLayouts.ts';

test.describe.configure({ mode: 'parallel' });

for (const state of Object.keys(TAB_STATES))
  for (const language of ['English', 'Chinese'])
    testTabLayouts(state, language, [LAPTOP, PRESENTING, PHONE]);
