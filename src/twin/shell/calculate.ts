/** Evaluates the shell's integer arithmetic. */
import type { ArithmeticExpression } from 'unbash';
import type { Words } from './Shell.ts';

export const OPERATORS: Readonly<Record<string, (a: number, b: number) => number | boolean>> = {
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '/': (a, b) => Math.trunc(a / b),
  '%': (a, b) => a % b,
  '<': (a, b) => a < b,
  '>': (a, b) => a > b,
  '<=': (a, b) => a <= b,
  '>=': (a, b) => a >= b,
  '==': (a, b) => a === b,
  '!=': (a, b) => a !== b,
  '&&': (a, b) => a !== 0 && b !== 0,
  '||': (a, b) => a !== 0 || b !== 0,
};

/** Returns null if the result is not known. */
export function calculate(words: Words, expression?: ArithmeticExpression): number | null {
  const result = expression === undefined ? 0 : evaluate(words, expression);
  return Number.isFinite(result) ? result : null;
}

/** NaN stands for an unknown number. */
function evaluate(words: Words, node: ArithmeticExpression): number {
  switch (node.type) {
    case 'ArithmeticWord': {
      const text = words.text(node).replace(/^\$\{?|\}$/g, '');
      return Number(/^[A-Za-z_]\w*$/.test(text) ? (words.shell.get(text) ?? 0) : text);
    }
    case 'ArithmeticGroup':
      return evaluate(words, node.expression);
    case 'ArithmeticUnary': {
      const value = evaluate(words, node.operand);
      if (node.operator.length === 1)
        return apply(node.operator === '!' ? '==' : node.operator, 0, value);
      const changed = assign(words, node.operand, apply(node.operator.charAt(0), value, 1));
      return node.prefix ? changed : value;
    }
    case 'ArithmeticBinary': {
      const [left, right] = [evaluate(words, node.left), evaluate(words, node.right)];
      if (node.operator in OPERATORS) return apply(node.operator, left, right);
      const operator = node.operator.slice(0, -1);
      return assign(words, node.left, operator === '' ? right : apply(operator, left, right));
    }
    case 'ArithmeticCommandExpansion':
      return Number(words.text({ value: '', parts: [{ ...node, type: 'CommandExpansion' }] }));
    case 'ArithmeticTernary':
      return Number.NaN;
  }
}

function apply(operator: string, a: number, b: number): number {
  return Number.isNaN(a + b) ? Number.NaN : Number(OPERATORS[operator]?.(a, b));
}

function assign({ shell }: Words, target: ArithmeticExpression, value: number): number {
  const text = Number.isNaN(value) ? shell.machine.unknowns.value('a calculation') : String(value);
  if (target.type === 'ArithmeticWord') shell.variables.set(target.value, [text]);
  return value;
}
