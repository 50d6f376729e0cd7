import { expect, test } from 'vitest';
import { build } from 'vite';
import { CONSTANTS, constantFunctions } from '../../../tools/vite/constantFunctions.mjs';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** Bundles these files as the engine is built, and returns the output. */
async function bundle(files: Readonly<Record<string, string>>): Promise<string> {
  const root = mkdtempSync(join(tmpdir(), 'slotscope-'));
  mkdirSync(join(root, 'src'));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(root, 'src', name), text);
  try {
    const built = await build({
      configFile: false,
      root,
      logLevel: 'silent',
      plugins: [constantFunctions()],
      build: {
        write: false,
        minify: false,
        ssr: join(root, 'src/main.ts'),
        rolldownOptions: CONSTANTS,
      },
    });
    const { output } = (Array.isArray(built) ? built[0] : built) as { output: { code: string }[] };
    return output[0]?.code ?? '';
  } finally {
    rmSync(root, { recursive: true });
  }
}

async function load<Exports>(code: string): Promise<Exports> {
  const url = `data:text/javascript,${encodeURIComponent(code)}`;
  return (await import(/* @vite-ignore */ url)) as Exports;
}

test('functions become constants, which are defined before the code that calls them', async () => {
  const main = `
    export const early = late(2);
    function late(x: number): number { return x * 16 + nested(); }
    function nested(): number { return 1_001; }
    export function* steps() { yield 1_000; }
    export async function later() { return -1; }
  `;
  const code = await bundle({ 'main.ts': main });
  const built = await load<{
    early: number;
    steps: () => Iterable<number>;
    later: () => Promise<number>;
  }>(code);
  expect(built.early).toBe(2 * 16 + 1_001);
  expect([...built.steps()]).toEqual([1_000]);
  expect(await built.later()).toBe(-1);
  expect(code.match(/^const late = function/m)?.index).toBeLessThan(code.indexOf('early ='));
});

test('a function inside a template literal stays text', async () => {
  const text = '\nfunction inner() {\n\treturn 1_000;\n}\n';
  const main = `
    export const program = \`${text}\`;
    export function wrapped() { return \`${text}\${16}\`; }
  `;

  const code = await bundle({ 'main.ts': main });

  const built = await load<{ program: string; wrapped: () => string }>(code);
  expect([built.program, built.wrapped()]).toEqual([text, `${text}16`]);
});
