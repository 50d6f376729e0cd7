/** Evaluates `test`, `[ … ]` and `[[ … ]]`. A condition on an unknown becomes a question. */
import type { TestExpression } from 'unbash';
import { OPERATORS } from './calculate.ts';
import { isEmpty } from './parameters.ts';
import { posixRegExp } from './patterns.ts';
import type { Shell, Words } from './Shell.ts';
import { hasUnknown } from './Unknowns.ts';

const COMPARISONS: Readonly<Record<string, string>> = {
  '-eq': '==',
  '-ne': '!=',
  '-lt': '<',
  '-le': '<=',
  '-gt': '>',
  '-ge': '>=',
};

export function testArguments(shell: Shell, args: readonly string[]): boolean {
  const [first = '', second = '', third = ''] = args;
  for (const joiner of args.length > 3 ? ['-o', '-a'] : []) {
    const at = args.indexOf(joiner, 1);
    if (at < 0) continue;
    const left = testArguments(shell, args.slice(0, at));
    return left === (joiner === '-o') ? left : testArguments(shell, args.slice(at + 1));
  }
  if (first === '!' && args.length > 1) return !testArguments(shell, args.slice(1));
  if (args.length < 2) return !isEmpty(shell, first);
  return args.length === 2 ? unary(shell, first, second) : binary(shell, first, second, third);
}

export function testExpression(words: Words, node: TestExpression): boolean {
  const { shell } = words;
  switch (node.type) {
    case 'TestGroup':
      return testExpression(words, node.expression);
    case 'TestNot':
      return !testExpression(words, node.operand);
    case 'TestLogical': {
      const left = testExpression(words, node.left);
      return left === (node.operator === '||') ? left : testExpression(words, node.right);
    }
    case 'TestUnary':
      return unary(shell, node.operator, words.text(node.operand));
    case 'TestBinary': {
      const { operator, right } = node;
      const left = words.text(node.left);
      if (operator === '=~') return search(shell, left, words.pattern(right, String));
      if (!/^[=!]?=$/.test(operator)) return binary(shell, left, operator, words.text(right));
      return matches(shell, left, words.pattern(right)) === (operator !== '!=');
    }
  }
}

/** @param source a regular expression that must match the whole text */
export function matches(shell: Shell, text: string, source: string): boolean {
  if (new RegExp(`^${source}$`).test(text)) return true;
  if (source === '') return isEmpty(shell, text);
  return hasUnknown(text + source) && shell.ask(`${text} matches ${source}`);
}

function search(shell: Shell, text: string, source: string): boolean {
  const pattern = posixRegExp(source, true);
  if (pattern === null || hasUnknown(text + source)) return shell.ask(`${text} contains ${source}`);
  const groups = pattern.exec(text);
  shell.variables.set(
    'BASH_REMATCH',
    Array.from(groups ?? [], (group) => group ?? ''),
  );
  return groups !== null;
}

function unary(shell: Shell, operator: string, operand: string): boolean {
  const { files } = shell.machine;
  if (operator === '-z' || operator === '-n')
    return isEmpty(shell, operand) === (operator === '-z');
  if (operator === '-v') return shell.variables.has(operand);
  if (operand === '') return false;
  const path = shell.pathOf(operand);
  if (files.isFolder(path)) return /^-[derwx]$/.test(operator);
  const exists = hasUnknown(path) ? null : files.has(path);
  if (exists === null) return shell.ask(`${path} exists`);
  return exists && /^-[efrsxw]$/.test(operator) && !(operator === '-w' && files.isReadOnly(path));
}

function binary(shell: Shell, left: string, operator: string, right: string): boolean {
  const comparison = COMPARISONS[operator];
  const isNegated = operator === '!=' || operator === '-ne';
  if (hasUnknown(left + right) && left !== right) {
    if (left === '' || right === '') return isEmpty(shell, left + right) !== isNegated;
    return shell.ask(`${left} ${isNegated ? '=' : operator} ${right}`) !== isNegated;
  }
  if (comparison === undefined) return (left === right) !== isNegated;
  return left !== '' && OPERATORS[comparison]?.(Number(left), Number(right)) === true;
}
