/** Runs before every test file and resets the page's stores to their initial state. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { StoreApi } from 'zustand/vanilla';
import { ROOT } from '../../bin/run.mjs';
import { dropClockStep } from '../../src/store/link/applyTransport.ts';
import { disconnectHost } from '../../src/store/link/link.ts';

// The previous test file may have left a fake host that never answers. Its frames must go too,
// because the animation clock is derived from the last one.
disconnectHost();

// List the store files on every start. A Vite glob would be cached with this module and keep naming
// files that have moved.
const STORES = join(ROOT, 'src/store');
const names = readdirSync(STORES, { recursive: true, encoding: 'utf8' }).filter(
  (name) =>
    name.endsWith('.ts') && readFileSync(join(STORES, name), 'utf8').includes('createStore'),
);
const modules = await Promise.all(
  names.map((name): Promise<Record<string, unknown>> => import(join(STORES, name))),
);

for (const exported of modules.flatMap((module) => Object.values(module)))
  if (isStore(exported)) exported.setState(exported.getInitialState(), true);
// Discard any clock update that the previous test file left pending, so that it does not reach this
// file's stores.
dropClockStep();

function isStore(value: unknown): value is StoreApi<unknown> {
  return typeof value === 'object' && value !== null && 'getInitialState' in value;
}
