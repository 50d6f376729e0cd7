import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { must } from '../../../src/model/base/assert.ts';
import { collectChunks } from '../../../src/page/views/dialogs/share/htmlFile/collectChunks.ts';
import {
  toPageModules,
  toWorkerScript,
} from '../../../src/page/views/dialogs/share/htmlFile/convertChunks.ts';
import { describeChunks } from '../../../tools/vite/describeChunks.ts';

/** This text only looks like code, and its first characters take several bytes each. */
const TEXT = '主节点 import(`./none.js`);import{a}from"./none.js";import.meta.url';
const FILES: Readonly<Record<string, string>> = {
  'entry.js': `const text='${TEXT}';import { one as first } from './base.js'
    report(import("./later.js").then(({ two, again, copy }) =>
      [text, first, two, again, copy, new URL(\`code.wasm\`, import.meta.url).href]));
    () => import('./chinese-12345678.js')`,
  'base.js': 'const a=1;export{a as one}',
  'later.js':
    'import{one as b}from"./base.js";const two=2;export{two};export{b as copy};export{one as again}from"./base.js"',
  'chinese-12345678.js': '',
  'code.wasm': 'wasm',
};

function collect(form: 'module' | 'function'): ReturnType<typeof collectChunks> {
  const read = (name: string): string => must(FILES[name], name);
  const graph = describeChunks('entry.js', form, { read, binaries: ['code.wasm', 'unused.wasm'] });
  return collectChunks(graph, [], async (name) => new Blob([read(name)]));
}

test("the worker's chunks run as one script, whatever their quotes and white space", async () => {
  const script = toWorkerScript(await collect('function'), 'entry.js');

  const result = await new Promise((report) =>
    runInNewContext(script, { report, URL, location: { href: 'blob:null/worker' } }),
  );

  expect(result).toEqual([TEXT, 1, 2, 1, 1, `data:;base64,${btoa('wasm')}`]);
});

test("the page's modules are split at their static imports, and a part that is left out is not read", async () => {
  const modules = toPageModules(await collect('module'));

  expect(Object.keys(modules)).toEqual(['entry.js', 'base.js', 'later.js']);
  expect(modules['entry.js']).toEqual([
    expect.stringContaining(TEXT),
    'base.js',
    expect.stringContaining('slotscopeFile.load("later.js")'),
  ]);
  expect(modules['later.js']?.filter((_, at) => at % 2 === 1)).toEqual(['base.js', 'base.js']);
});
