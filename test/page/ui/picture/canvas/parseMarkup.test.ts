import { expect, test } from 'vitest';
import { escaped, tag } from '../../../../../src/model/base/svgMarkup.ts';
import { parseMarkup } from '../../../../../src/page/ui/picture/canvas/parseMarkup.ts';

test('markup is read back with its nesting, its attributes and its text', () => {
  const words = '</text> "主节点" &#38; A/';
  const text = tag('text', { 'font-family': words }, escaped(words));
  const [root, ...others] = parseMarkup(tag('g', {}, tag('rect', { x: 1.5 }) + text));

  expect(root?.children).toEqual(others);
  expect(others).toEqual([
    { name: 'rect', attributes: { x: '1.5' }, children: [], text: '' },
    { name: 'text', attributes: { 'font-family': words }, children: [], text: words },
  ]);
});
