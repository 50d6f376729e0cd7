/** Evaluates `test`, `[ … ]` and `[[ … ]]`. A condition on an unknown becomes a question. */
import type { TestExpression } from 'unbash';
import { calculateText, OPERATORS } from './calculate.ts';
import { isEmpty } from './parameters.ts';
import { Pattern } from '../Pattern.ts';
import type { Shell, Words } from './Shell.ts';
import { hasUnknown } from '../../twin/shell/Unknowns.ts';

const COMPARISONS: ReadonlyMap<string, string> = new Map(
  Object.entries({ '-eq': '==', '-ne': '!=', '-lt': '<', '-le': '<=', '-gt': '>', '-ge': '>=' }),
);
const BINARY = /^(?:[=!]?=|[<>]|-(?:eq|ne|[lg][te]|[no]t|ef))$/;
const UNARY = /^-[a-hknoprstuvwxzGLNORS]$/;

/** Returns null for invalid arguments, with which `test` exits with status 2. */
export function testArguments(shell: Shell, args: readonly string[]): boolean | null {
  const [first = '', second = '', third = ''] = args;
  shell.machine.steps.spend(args.length);
  if (args.length < 2) return !isEmpty(shell, first);
  // Two equal lists of words need not be a valid comparison.
  if (first === third && shell.listIn([first]) !== undefined)
    return shell.ask(`test ${args.join(' ')}`);
  if (args.length === 3 && BINARY.test(second)) return binary(shell, first, second, third);
  if (args.length === 2 && UNARY.test(first)) return unary(shell, first, second);
  const joiner = ['-o', '-a'].find((one) => args.slice(1, -1).includes(one));
  if (first === '!' && (joiner === undefined || args.length === 4)) {
    const inner = testArguments(shell, args.slice(1));
    return inner === null ? null : !inner;
  }
  if (joiner !== undefined && !args.includes('(')) {
    const at = args.indexOf(joiner, 1);
    const [left, right] = [args.slice(0, at), args.slice(at + 1)].map((part) =>
      testArguments(shell, part),
    );
    if (left !== null && right !== null)
      return joiner === '-o' ? Boolean(left || right) : Boolean(left && right);
  } else if (!args.some(hasUnknown) && !args.includes('(')) return null;
  return shell.ask(`test ${args.join(' ')}`);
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
      if (operator === '=~') return search(shell, left, words.pattern(right));
      if (/^[=!]?=$/.test(operator))
        return matches(shell, left, words.pattern(right)) === (operator !== '!=');
      const [a = '', b = ''] = [left, words.text(right)].map((text) =>
        COMPARISONS.has(operator) ? String(calculateText(words, text) ?? text) : text,
      );
      return binary(shell, a, operator, b) === true;
    }
  }
}

/** Whether the whole text matches a pattern of the shell. */
export function matches(shell: Shell, text: string, glob: string): boolean {
  if (glob === '') return isEmpty(shell, text);
  const isKnown = !hasUnknown(text + glob);
  if (isKnown && !/[*?[\\]/.test(glob)) return text === glob;
  const isMatch = Pattern.glob(glob, shell.machine.steps)?.test(text);
  // Only `*` is certain to match an unknown.
  if (isMatch !== undefined && (isKnown || (isMatch && !/[?[]/.test(glob)))) return isMatch;
  return shell.ask(`${text} matches ${glob}`);
}

function search(shell: Shell, text: string, source: string): boolean {
  const pattern = hasUnknown(text + source)
    ? null
    : Pattern.posix(source, shell.machine.steps, true);
  if (pattern === null) {
    const group = shell.unknown(shell.machine.unknowns.nameIn(text) || '=~', text + source);
    shell.machine.progress.lists.add(group);
    shell.variables.set('BASH_REMATCH', [group]);
    return shell.ask(`${text} contains ${source}`);
  }
  const [match] = pattern.matches(text);
  shell.variables.set('BASH_REMATCH', match?.groups ?? []);
  return match !== undefined;
}

function unary(shell: Shell, operator: string, operand: string): boolean {
  const { files, progress } = shell.machine;
  if (operator === '-z' || operator === '-n')
    return isEmpty(shell, operand) === (operator === '-z');
  if (operator === '-v' && /^\w+$/.test(operand)) return shell.valuesOf(operand)?.[0] !== undefined;
  const ask = (): boolean => shell.ask(`${operator} ${operand}`);
  if (/^-[otvR]$/.test(operator)) return ask();
  if (operand === '') return false;
  progress.fileTests++;
  const path = shell.pathOf(operand);
  if (files.isFolder(path)) return /^-[adefrwx]$/.test(operator) ? operator !== '-f' : ask();
  const exists = hasUnknown(path) ? null : files.has(path);
  if (!(exists ?? shell.ask(`${path} exists`))) return false;
  if (operator === '-s') return !isEmpty(shell, files.read(path));
  if (operator === '-w') return !files.isReadOnly(path);
  if (/^-[aefr]$/.test(operator)) return true;
  return exists === true && /^-[bcdpS]$/.test(operator) ? false : ask();
}

function binary(shell: Shell, left: string, operator: string, right: string): boolean | null {
  const comparison = COMPARISONS.get(operator);
  const isEquality = /^[=!]?=$/.test(operator);
  const isNegated = operator === '!=' || operator === '-ne';
  const ask = (): boolean =>
    shell.ask(`${left} ${isNegated ? '=' : operator} ${right}`) !== isNegated;
  if (isEquality && (left === right || !hasUnknown(left + right)))
    return (left === right) !== isNegated;
  if (isEquality && (left === '' || right === ''))
    return isEmpty(shell, left + right) !== isNegated;
  if (comparison === undefined || hasUnknown(left + right) || /\d{16}/.test(`${left} ${right}`))
    return ask();
  if (![left, right].every((one) => /^[ \t]*[-+]?\d+[ \t]*$/.test(one))) return null;
  return OPERATORS.get(comparison)?.(Number(left), Number(right)) === true;
}
