import { expect, test } from 'vitest';
import { readLearnPage } from '../../../src/page/store/learn.ts';

test.each([
  ['learn', 'start'],
  ['learn/', 'start'],
  ['learn.', 'start'],
  ['learn?lang=zh', 'start'],
  ['learn/sentinel', 'sentinel'],
  ['learning', undefined],
  ['learn-more/2', undefined],
])('the page of Learn at %s is %s', (address, page) => {
  expect(readLearnPage(address)).toBe(page);
});
