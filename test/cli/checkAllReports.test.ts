import { test } from 'vitest';
import { ANSWERS, expectReport, QUICK_INPUTS } from './deploymentCases.ts';

test.each(Object.keys(ANSWERS).filter((input) => !QUICK_INPUTS.includes(input)))(
  '%s has the right answer and its recorded report',
  (input) => expectReport(input),
);
