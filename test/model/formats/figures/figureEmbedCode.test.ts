import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { writeFigureEmbedCode } from '../../../../src/model/formats/figures/figureEmbedCode.ts';

const CODE = writeFigureEmbedCode('https://host/guide/figure.html#f1.a.b', '"A" <b>', 500);

test('the iframe loads lazily, has room for the figure, and keeps its title as text', () => {
  expect(CODE).toContain('loading="lazy"');
  expect(CODE).toContain('height="524"');
  expect(CODE).toMatch(/^<iframe title="[^"<>]+" width/);
});

test('the script accepts a height only from the window of the iframe that it resizes', () => {
  const frames = [0, 1].map(() => ({ contentWindow: {}, style: { height: '' } }));
  const listeners: ((event: object) => void)[] = [];
  runInNewContext(/<script>(.*)<\/script>/.exec(CODE)?.[1] ?? '', {
    addEventListener: (_: string, listener: (event: object) => void) => listeners.push(listener),
    document: { querySelectorAll: () => frames },
  });
  const [receive] = listeners;

  receive?.({ source: {}, data: { slotscope: 'height', height: 100 } });
  receive?.({ source: frames[0]?.contentWindow, data: null });
  receive?.({ source: frames[1]?.contentWindow, data: { slotscope: 'height', height: 300 } });

  expect(frames.map(({ style }) => style.height)).toEqual(['', '300px']);
});
