import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { previewTags } from '../../../tools/vite/frontPagePreview.mjs';

function imageOf(url: string | null): string {
  return String(
    previewTags(url).find(({ attrs }) => attrs?.['property'] === 'og:image')?.attrs?.['content'],
  );
}

test('the preview names an image of the site, by an absolute address if the build has one', () => {
  expect(existsSync(`public/${imageOf(null)}`)).toBe(true);
  expect(imageOf('https://host/path/')).toBe(`https://host/path/${imageOf(null)}`);
});
