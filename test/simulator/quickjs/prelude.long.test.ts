import { formatWithOptions } from 'node:util';
import { runInThisContext } from 'node:vm';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { plainText } from '../../../src/simulator/engine/application/program/messages.ts';
import { PRELUDE_SCRIPT } from '../../../src/simulator/quickjs/preludeScript.ts';
import { bundlePrelude } from '../../../tools/build/bundlePrelude.ts';
import { runOnce } from '../../support/ApplicationRun.ts';

/** Each line is the arguments of one call of `console.log`. */
const ARGUMENTS = String.raw`
'a', 1, -0, 2n, null, undefined, true, Symbol('s'), NaN, '', [], {}
{ big: 1n, 'a-b': "it's", 3: 'a\n\x01\\', [Symbol('k')]: '\'"', u: undefined }
(() => { const a = { set: new Set([1]) }; a.self = a; a.set.add(a.set); return a; })()
(() => { const a = [1]; return [a, a, Object.assign([2], { x: 1 })]; })()
{ a: { b: { c: { d: 1 }, e: [1], f: new Map([[1, 2]]), g: {}, h: [], i: /x/ } } }
new Map([['k', { v: 1 }], [{}, new Set()]]), new Map(), new Uint8Array(2), [1, , , 2, , ]
new (class Job { id = 7; })(), new (class Empty {})(), Object.create(null), new (class Ids extends Array {})(1, 2)
function named() {}, () => {}, async function wait() {}, class A {}, class B extends Map {}, { f() {} }
new Date(0), new Date(NaN), /a+/g, new Number(1), new String('ab')
{ get bad() { throw new Error(); }, set in(v) {}, get both() {}, set both(v) {} }
'%s:%d:%i:%f:%j:%O:%c:%%:%x', 'a', '2.5', 2.5, '1.5x', { a: 1 }, { b: 'c' }, 'color', 'rest'
'%s %s %s %s %d %s', 1n, { a: { b: 1 } }, { toString: () => 'own' }, null, 2n
'%j', (() => { const a = {}; a.a = a; return a; })()
'100%%'
{ error: Object.assign(new TypeError('bad'), { stack: '' }) }
`
  .trim()
  .split('\n');

function logInSandbox(args: string): string | undefined {
  const { application } = runOnce(`console.log(${args});`, 'mode replication; replicas 0');
  return application.error?.text ?? application.recent[0]?.steps[0]?.text;
}

/** These options put each value in one line. */
function logInNode(args: string): string {
  const values = runInThisContext(`[${args}]`) as unknown[];
  return plainText(formatWithOptions({ breakLength: Infinity, compact: true }, ...values));
}

test('the generated script matches its sources: run tools/build/prelude.ts if it does not', async () => {
  expect(PRELUDE_SCRIPT).toBe(await bundlePrelude());
});

test.each(ARGUMENTS)('console.log prints what Node prints: %s', (args) => {
  expect(logInSandbox(args)).toBe(logInNode(args));
});

test('console.log prints random values as Node does @costly', async () => {
  await fc.assert(
    fc.property(
      fc.anything({ maxDepth: 4, withBigInt: true, withMap: true, withSet: true }),
      (value) => {
        const args = `[${fc.stringify(value)}]`;
        // Node's versions differ in how they print this key.
        fc.pre(!args.includes('__proto__'));

        expect(logInSandbox(args)).toBe(logInNode(args));
      },
    ),
    { numRuns: 150 },
  );
});

test('console.log prints an error without its stack trace, and the start of a large value', () => {
  const large = 'Array(100).fill(Array(100).fill(Array(100).fill(1)))';

  expect(logInSandbox("Object.assign(new Error('bad'), { code: 1 })")).toBe(
    'Error: bad { code: 1 }',
  );
  expect(logInSandbox(large)).toMatch(/^\[ \[ \[ 1, 1, .*…$/);
});
