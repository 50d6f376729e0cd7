import { test } from 'vitest';
import { expectOneHistory } from './randomRun.ts';

test.each(Array.from({ length: 200 }, (_, at) => 1_000 + at))(
  'seed %i has one history, also when restored or rebuilt',
  (seed) => expectOneHistory(seed),
);
