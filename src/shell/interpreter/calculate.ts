/** Evaluates the shell's integer arithmetic. NaN stands for an unknown number. */
import { parse, type ArithmeticExpression } from 'unbash';
import type { Shell, Words } from './Shell.ts';
import { hasUnknown } from '../../twin/shell/Unknowns.ts';

type Operator = (a: number, b: number) => number | boolean;

function bitwise(operate: (a: bigint, b: bigint) => bigint): Operator {
  return (a, b) => Number(operate(BigInt(a), BigInt(b)));
}

function shift(operate: (a: bigint, b: bigint) => bigint): Operator {
  return (a, b) => (b < 0 || b > 63 ? Infinity : bitwise(operate)(a, b));
}

/** An infinite result stands for an error. */
export const OPERATORS: ReadonlyMap<string, Operator> = new Map(
  Object.entries<Operator>({
    '+': (a, b) => a + b,
    '-': (a, b) => a - b,
    '*': (a, b) => a * b,
    '/': (a, b) => (b === 0 ? Infinity : Math.trunc(a / b)),
    '%': (a, b) => (b === 0 ? Infinity : a % b),
    '**': shift((a, b) => a ** b),
    '<<': shift((a, b) => a << b),
    '>>': shift((a, b) => a >> b),
    '&': bitwise((a, b) => a & b),
    '|': bitwise((a, b) => a | b),
    '^': bitwise((a, b) => a ^ b),
    '<': (a, b) => a < b,
    '>': (a, b) => a > b,
    '<=': (a, b) => a <= b,
    '>=': (a, b) => a >= b,
    '==': (a, b) => a === b,
    '!=': (a, b) => a !== b,
    ',': (_, b) => b,
  }),
);

const UNARY: Readonly<Record<string, readonly [operator: string, left: number]>> = {
  '!': ['==', 0],
  '~': ['^', -1],
  '-': ['-', 0],
  '+': ['+', 0],
};
const NAME = /^[A-Za-z_]\w*$/;

/** Returns null if the result is not known. */
export function calculate(words: Words, expression?: ArithmeticExpression): number | null {
  const result = expression === undefined ? 0 : evaluate(words, expression);
  return Number.isNaN(result) ? null : result;
}

/** Calculates an index, an offset or an operand of `[[ … -eq … ]]`, whose variables are already expanded. */
export function calculateText(words: Words, text: string): number | null {
  if (hasUnknown(text)) return null;
  if (/^-?(?:[1-9]\d{0,9}|0?)$/.test(text)) return Number(text);
  words.shell.machine.steps.spend(20 + text.length);
  const { commands, errors } = parse(`((${text}))`);
  const command = commands.length === 1 && !errors?.length ? commands[0]?.command : undefined;
  if (command?.type === 'ArithmeticCommand' && !/[$`]/.test(text))
    return calculate(words, command.expression);
  invalid(words.shell);
  return null;
}

function evaluate(words: Words, node: ArithmeticExpression): number {
  const { shell } = words;
  shell.machine.steps.spend(2);
  switch (node.type) {
    case 'ArithmeticWord':
      return numberOf(shell, node.parts ? words.text(node) : withVariables(shell, node.value));
    case 'ArithmeticGroup':
      return evaluate(words, node.expression);
    case 'ArithmeticUnary': {
      const value = evaluate(words, node.operand);
      const unary = UNARY[node.operator];
      if (unary !== undefined) return apply(shell, unary[0], unary[1], value);
      const changed = assign(shell, node.operand, apply(shell, node.operator.charAt(0), value, 1));
      return node.prefix ? changed : value;
    }
    case 'ArithmeticBinary': {
      const { operator } = node;
      if (operator === '=') return assign(shell, node.left, evaluate(words, node.right));
      const left = evaluate(words, node.left);
      if (operator === '&&' || operator === '||') {
        const isTrue = isNonzero(shell, left);
        return Number(
          isTrue === (operator === '||') ? isTrue : isNonzero(shell, evaluate(words, node.right)),
        );
      }
      const right = evaluate(words, node.right);
      return OPERATORS.has(operator)
        ? apply(shell, operator, left, right)
        : assign(shell, node.left, apply(shell, operator.slice(0, -1), left, right));
    }
    case 'ArithmeticTernary': {
      const isTrue = isNonzero(shell, evaluate(words, node.test));
      return evaluate(words, isTrue ? node.consequent : node.alternate);
    }
    case 'ArithmeticCommandExpansion':
      return numberOf(
        shell,
        words.text({ value: '', parts: [{ ...node, type: 'CommandExpansion' }] }),
      );
  }
}

function isNonzero(shell: Shell, value: number): boolean {
  return Number.isNaN(value) ? !shell.ask(`the number at ${shell.offset} is 0`) : value !== 0;
}

function withVariables(shell: Shell, text: string): string {
  return text.replaceAll(/\$\{(\w+)\}|\$([A-Za-z_]\w*|[\d#?])/g, (_, braced?: string, bare = '') =>
    shell.machine.steps.text(shell.valuesOf(braced ?? String(bare))?.[0] ?? ''),
  );
}

/** Bash would evaluate a variable's value as a further expression, which is not supported. */
function numberOf(shell: Shell, word: string): number {
  const isName = NAME.test(word);
  const text = shell.machine.steps.text(isName ? (shell.valuesOf(word)?.[0] ?? '') : word).trim();
  if (hasUnknown(text) || (text === '' && !isName)) return Number.NaN;
  const [, sign, digits] = /^(-?)(0x[\da-f]+|0[0-7]*|(?:10#\d|[1-9])\d*)$/i.exec(text || '0') ?? [];
  const value = Number(digits?.replace(/^0(?=\d)/, '0o').replace('10#', ''));
  return Number.isSafeInteger(value) ? (sign ? 0 - value : value) : invalid(shell);
}

function apply(shell: Shell, operator: string, a: number, b: number): number {
  if (Number.isNaN(a + b)) return Number.NaN;
  const result = Number(OPERATORS.get(operator)?.(a, b));
  return Number.isSafeInteger(result) ? result : invalid(shell);
}

/** An error may end the script, so an unknown number is not enough. */
function invalid(shell: Shell): number {
  shell.report('unsupported', '$((…))');
  return Number.NaN;
}

function assign(shell: Shell, target: ArithmeticExpression, value: number): number {
  if (target.type !== 'ArithmeticWord' || !NAME.test(target.value)) return invalid(shell);
  const text = Number.isNaN(value) ? shell.machine.unknowns.value('a calculation') : String(value);
  shell.set(target.value, [text, ...(shell.variables.get(target.value)?.slice(1) ?? [])]);
  return value;
}
