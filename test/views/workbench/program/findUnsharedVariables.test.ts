import { javascriptLanguage } from '@codemirror/lang-javascript';
import { expect, test } from 'vitest';
import { findUnsharedVariables } from '../../../../src/views/workbench/program/findUnsharedVariables.ts';

test.each([
  ['let a = 0; var b;', 2],
  ['const a = []; const b = {}; const c = new Map();', 3],
  ['const LIMIT = 5; const f = () => []; function request() { let a = []; }', 0],
])('%s gets %i notes', (source, count) => {
  expect(findUnsharedVariables(javascriptLanguage.parser.parse(source))).toHaveLength(count);
});
