/**
 * Node module hooks that load TypeScript files by replacing their types with spaces, so that
 * stack traces keep their lines and columns. Node 20 cannot do this by itself.
 */
import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { readEngineBundle } from './readEngineBundle.mjs';
import { stripWithCache } from './stripWithCache.mjs';

const CACHE = fileURLToPath(new URL('../../.build/stripped', import.meta.url));
const BUNDLE = process.env['SLOTSCOPE_ENGINE_BUNDLE'];
const BUNDLED = BUNDLE ? readEngineBundle(BUNDLE) : undefined;
const RELATIVE_TYPESCRIPT = /^\.\.?\/.*\.ts$/;

/**
 * The engine has thousands of relative imports. They need none of the searches for symbolic links
 * and package.json files that Node's resolver makes.
 *
 * @type {import('node:module').ResolveHook}
 */
export function resolve(specifier, context, nextResolve) {
  if (RELATIVE_TYPESCRIPT.test(specifier) && context.parentURL?.endsWith('.ts')) {
    const url = new URL(specifier, context.parentURL);
    if (existsSync(url)) return { url: url.href, shortCircuit: true };
  }
  return nextResolve(specifier, context);
}

/** @type {import('node:module').LoadHook} */
export function load(url, context, nextLoad) {
  const bundled = BUNDLED?.get(url);
  if (bundled !== undefined) return { format: 'module', source: bundled, shortCircuit: true };
  if (!url.startsWith('file:') || !url.endsWith('.ts')) return nextLoad(url, context);
  // Playwright compiles its test files anyway, and applies their source maps to stack traces.
  if (url.endsWith('.test.ts')) return nextLoad(url, context);
  const source = stripWithCache(fileURLToPath(url), CACHE);
  return { format: 'module', source, shortCircuit: true };
}
