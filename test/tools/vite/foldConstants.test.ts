import { expect, test } from 'vitest';
import { build } from 'vite';
import { CONSTANTS, constantFunctions } from '../../../tools/vite/constantFunctions.mjs';
import { foldConstants, readTables } from '../../../tools/vite/foldConstants.mjs';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const TABLES = `
export const Word = {
  process: 0,
  /** Of a socket, 1-3. */
  bits: 1_000, // as flags
  none: -1,
  hex: 0x10,
} as const;
const Own = { a: 7 } as const;
export const Mixed = { a: 1, b: 'two' } as const;
export const Open = { a: 1 };
export const WIDTH = 16;
`;

/** Bundles these files as the engine is built, and returns the output. */
async function bundle(files: Readonly<Record<string, string>>): Promise<string> {
  const root = mkdtempSync(join(tmpdir(), 'fold-'));
  mkdirSync(join(root, 'src'));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(root, 'src', name), text);
  try {
    const built = await build({
      configFile: false,
      root,
      logLevel: 'silent',
      plugins: [foldConstants(), constantFunctions()],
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

test('only constant tables of whole numbers are read', () => {
  expect([...readTables(TABLES)].map(([name, table]) => [name, [...table.values()]])).toEqual([
    ['Word', [0, 1_000, -1, 16]],
    ['Own', [7]],
  ]);
});

test('constants are inlined in the bundle, and everything else is unchanged', async () => {
  const main = `
    import { Open, Word as W, type Mixed } from './tables.ts';
    export const kept: Mixed['b'] | number = Open.a;
    export const of = (words: number[], row: typeof W.bits | number) => [words[row + W.hex], words['Word.bits'.length]];
  `;
  const code = await bundle({ 'main.ts': main, 'tables.ts': TABLES });
  expect(code).toContain('[words[row + 16], words[9]]');
  expect(code).toContain('.a;');
});

test('the folded bundle behaves like the source', async () => {
  const main = `
    import { Word } from './tables.ts';
    export const early = late(2);
    function late(x: number): number { return x * Word.hex + nested(); }
    function nested(): number { return Word.bits - Word.none; }
    export function* steps() { yield Word.bits; }
    export async function later() { return Word.none; }
  `;
  const code = await bundle({ 'main.ts': main, 'tables.ts': TABLES });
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
  const text = '\nfunction inner() {\n\treturn Word.bits;\n}\n';
  const main = `
    import { Word } from './tables.ts';
    export const program = \`${text}\`;
    export function wrapped() { return \`${text}\${Word.hex}\`; }
  `;

  const code = await bundle({ 'main.ts': main, 'tables.ts': TABLES });

  const built = await load<{ program: string; wrapped: () => string }>(code);
  expect([built.program, built.wrapped()]).toEqual([text, `${text}16`]);
});

const SHADOWING: Readonly<Record<string, string>> = {
  parameter: '(function (Word) { return Word.bits; })(other)',
  'arrow parameter': '((Word) => Word.bits)(other)',
  'default value': '((Word = other) => Word.bits)()',
  'rest element': '(({ ...Word }) => Word.bits)(other)',
  'object pattern': '(({ a: [Word] }) => Word.bits)({ a: [other] })',
  'shorthand pattern': '(() => { const { Word } = { Word: other }; return Word.bits; })()',
  'block constant': '(() => { { const Word = other; return Word.bits; } })()',
  'hoisted var': '(() => { const read = () => Word.bits; { var Word = other; } return read(); })()',
  'loop variable': '(() => { for (const Word of [other]) return Word.bits; })()',
  'catch parameter': '(() => { try { throw other; } catch (Word) { return Word.bits; } })()',
  'inner function':
    '(() => { function Word() {} Object.assign(Word, other); return Word.bits; })()',
  'function expression': '(function Word() { Object.assign(Word, other); return Word.bits; })()',
  'class expression':
    '(class Word { static bits = 99; static read() { return Word.bits; } }).read()',
};

test.each(Object.entries(SHADOWING))('a shadowed name is not folded: %s', async (_, reading) => {
  const main = `
    import { Word } from './tables.ts';
    const other = { bits: 99 };
    export const shadowed = ${reading};
    export const folded = (words: number[]) => words[Word.hex];
  `;
  const code = await bundle({ 'main.ts': main, 'tables.ts': TABLES });

  expect((await load<{ shadowed: number }>(code)).shadowed).toBe(99);
  expect(code).toContain('words[16]');
});

test('a table in a comment, a string or a function is not a table of the module', () => {
  const table = '\nconst Word = { bits: 1 } as const;\n';

  for (const source of [`/*${table}*/`, `const text = \`${table}\`;`, `function f() {${table}}`])
    expect(readTables(source).size).toBe(0);
});
