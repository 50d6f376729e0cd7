import { expect, test } from 'vitest';
import { renderTexts } from '../../../tools/build/site/renderTexts.ts';

const page = (figure: string) => `# Title\n\n<figure id="${figure}"></figure>\n`;

test("a page cannot use a number of another page's figure, even if that figure has been simulated", async () => {
  const documents = new Map([
    ['guide/en/a.md', page('memory-only')],
    ['guide/en/b.md', `${page('last-snapshot')}\nAfter {memory-only.elapsedS} s.`],
  ]);

  await expect(renderTexts(documents)).rejects.toThrow(
    'guide/en/b.md: there is no figure or run "memory-only"',
  );
});
