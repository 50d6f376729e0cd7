import { expect, test } from 'vitest';
import { listFiles, readText } from './support/tidy/SourceFile.ts';

test('the programs in docs/testing.md are taken from the examples, which are run', () => {
  const examples = listFiles(['examples']).map((path) => readText(path));
  const blocks = [...readText('docs/testing.md').matchAll(/^```(?:ts|python)\n([^]*?)^```/gm)];
  const strays = blocks.filter(([, code = '']) => !examples.some((text) => text.includes(code)));

  expect(blocks.length).toBeGreaterThan(3);
  expect(strays.map(([, code]) => code)).toEqual([]);
});
