/** Runs before every file of tests: the page's stores hold what they begin with, whatever the file before left there. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { StoreApi } from 'zustand/vanilla';
import { ROOT } from '../../scripts/run.mjs';
import { dropClockStep } from '../../src/store/link/applyTransport.ts';
import { frames } from '../../src/store/link/link.ts';

// Listed at each start: a glob would be kept with this module, and go on naming files that were moved.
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
// The clock of drawings goes by the last frame.
frames.clear();
// A clock step that the file before left waiting would otherwise reach this file's stores.
dropClockStep();

function isStore(value: unknown): value is StoreApi<unknown> {
  return typeof value === 'object' && value !== null && 'getInitialState' in value;
}
