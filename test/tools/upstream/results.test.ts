import { expect, test } from 'vitest';
import { formatCounts, readResults } from '../../../tools/upstream/results.ts';
import { SET_ASIDE } from '../../../tools/upstream/valkey/setAside.ts';

test('repeated passes count once, and only a known cause sets a failure aside', () => {
  const lines = [
    '[ok] round 1',
    '[ok] round 2',
    '[err] select | ERR DB index is out of range',
    '[err] failover | timeout',
    'done',
  ];

  expect(formatCounts(readResults('cli', lines.join('\n'), SET_ASIDE))).toEqual([
    '1 passed',
    '1 failed',
    '1 set aside: several databases',
  ]);
});

test('a file that does not finish fails, even if its tests are set aside', () => {
  expect(formatCounts(readResults('multidb', '', SET_ASIDE))).toEqual(['0 passed', '1 failed']);
});
