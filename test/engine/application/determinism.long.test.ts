import { test } from 'vitest';
import { expectOneHistory } from './randomRun.ts';

test.each(Array.from({ length: 4 }, (_, at) => 1 + at))(
  'seed %i has one history, also when restored or rebuilt',
  (seed) => expectOneHistory(seed),
);
