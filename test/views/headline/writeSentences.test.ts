import { expect, test } from 'vitest';
import { splitSentences } from '../../../src/views/headline/writeSentences.ts';

test.each([
  [['Writes failed for 3.01 s. ', 'Which replica takes over? ', 'A is at 10.0.0.1:7000.']],
  [['写入失败了 3.01 s。', '哪个副本会接管？', '集群已下线（CLUSTERDOWN）。']],
])('a headline is divided only between its sentences: %j', (sentences) => {
  expect(splitSentences(sentences.join(''))).toEqual(sentences);
});
