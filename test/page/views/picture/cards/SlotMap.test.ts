import { createElement } from 'react';
import { beforeAll, expect, test } from 'vitest';
import { SlotMap } from '../../../../../src/page/views/picture/cards/SlotMap.tsx';
import { startWords } from '../../../../../tools/screen/startWords.ts';
import { renderView } from '../../../../support/renderView.ts';

beforeAll(startWords);

test('the label of a slot map claims no earlier owner, and names a range without a node', () => {
  const ranges = [
    { first: 0, last: 99, node: 0, shard: 0, isStale: true },
    { first: 100, last: 16_383, node: -1, shard: -1, isStale: true },
  ];
  const box = { x: 0, y: 0, width: 2, height: 10 };

  const html = renderView(createElement(SlotMap, { box, ranges, names: ['A'], bar: undefined }));

  expect(html).toContain('0–99: A, which does not own them');
  expect(html).toContain('100–16383: no node');
});
