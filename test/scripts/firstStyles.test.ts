import { expect, test } from 'vitest';
import { excerpt } from '../../scripts/firstStyles.mjs';

const [FIRST, LATER] = ['._bar_1a2b3_1', '._sheet_9z8y7_12'];

test.each([
  [`${LATER}{color:red}${FIRST}{color:blue}`, `${FIRST}{color:blue}`],
  [`${LATER},${FIRST}{top:0}`, `${LATER},${FIRST}{top:0}`],
  [`${LATER}:before{content:"}"}body{top:0}`, 'body{top:0}'],
  [`${LATER}{&:hover{top:0}}.plain{top:0}`, '.plain{top:0}'],
  [`@media print{${LATER}{top:0}${FIRST}{top:1px}}`, `@media print{${FIRST}{top:1px}}`],
  [`@media print{${LATER}{top:0}}@layer a,b;`, '@layer a,b;'],
])('of %s the first picture needs %s', (css, kept) => {
  expect(excerpt(css, `bar:"${FIRST.slice(1)}"`)).toBe(kept);
});
