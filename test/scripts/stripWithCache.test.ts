import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { stripWithCache } from '../../scripts/typescript/stripWithCache.mjs';
import { folderOf } from '../support/folderOf.ts';

test('a file is read from the cache until its content changes', () => {
  const folder = folderOf({ 'a.ts': 'let a: 1 = 1;' });
  const file = join(folder, 'a.ts');
  const cache = join(folder, 'cache');
  expect(stripWithCache(file, cache)).toBe('let a    = 1;');

  for (const entry of readdirSync(cache)) writeFileSync(join(cache, entry), 'cached');
  expect(stripWithCache(file, cache)).toBe('cached');

  writeFileSync(file, 'let a: 2 = 2;');
  expect(stripWithCache(file, cache)).toBe('let a    = 2;');
});

test('a file is stripped even if the cache cannot be written', () => {
  const file = join(folderOf({ 'a.ts': 'let a: 1 = 1;' }), 'a.ts');

  expect(stripWithCache(file, join(file, 'cache'))).toBe('let a    = 1;');
});
