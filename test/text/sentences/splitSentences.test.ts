import { expect, test } from 'vitest';
import { splitSentences } from '../../../src/text/sentences/joinSentences.ts';

test.each([
  [['Stop 10.0.0.1 first. ', 'Is A/1 in sync? ', 'Then run CLUSTER FAILOVER.']],
  [['Edit redis.conf. appendonly needs a restart.']],
  [['先停止 A。', '它会显示“完成。”然后重启。']],
])('a paragraph is split into %j', (sentences) => {
  expect(splitSentences(sentences.join(''))).toEqual(sentences);
});
