import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { POLICY } from '../../../tools/vite/contentSecurityPolicy.mjs';

test.each(['docs/hosting.md', 'docs/zh/hosting.md'])('%s states the page’s policy', (path) => {
  const documented = /```text\n(default-src[^`]*)\n```/.exec(readFileSync(path, 'utf8'))?.[1];

  expect(documented?.replaceAll('\n', ' ')).toBe(POLICY);
});
