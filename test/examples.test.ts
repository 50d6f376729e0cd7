import { expect, test } from 'vitest';
import { listFiles, readText } from './support/tidy/SourceFile.ts';

test('the programs in the testing manual are taken from the examples, which are run', () => {
  const examples = listFiles(['examples']).map((path) => readText(path));
  const manual = readText('docs/testing.md') + readText('docs/reference/test-examples.md');
  const blocks = [...manual.matchAll(/^```(?:ts|python)\n([^]*?)^```/gm)];
  const strays = blocks.filter(([, code = '']) => !examples.some((text) => text.includes(code)));

  expect(blocks.length).toBeGreaterThan(3);
  expect(strays.map(([, code]) => code)).toEqual([]);
});
