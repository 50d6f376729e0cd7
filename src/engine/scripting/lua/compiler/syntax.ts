/**
 * The syntax tree of a Lua chunk, with variable names resolved. A tree node's `line` is the source
 * line that its run-time errors report.
 */

export interface Variable {
  readonly name: string;
  /** Whether a nested function uses the variable, in which case it is stored in a shared `Cell`. */
  isCaptured: boolean;
}

export interface FunctionBody {
  readonly parameters: readonly Variable[];
  readonly isVararg: boolean;
  /** The Lua 5.0 `arg` table of a vararg function. It is nil if the function uses `...` itself. */
  readonly arg: { readonly variable: Variable; readonly isFilled: boolean } | null;
  /** The variables of enclosing functions that this function uses. */
  readonly upvalues: readonly Variable[];
  readonly block: Block;
}

export interface Call {
  readonly kind: 'call';
  /** The called expression or, for a method call, the object. */
  readonly callee: Expression;
  readonly method: string | null;
  readonly args: readonly Expression[];
  readonly line: number;
}

export interface Binary {
  readonly kind: 'binary';
  readonly operator: string;
  readonly left: Expression;
  readonly right: Expression;
  readonly line: number;
}

export interface Field {
  /** The field's key, or null for a list item. */
  readonly key: Expression | null;
  readonly value: Expression;
  readonly line: number;
}

export type AssignmentTarget =
  | { readonly kind: 'local' | 'upvalue'; readonly variable: Variable }
  | { readonly kind: 'global'; readonly name: string; readonly line: number }
  | {
      readonly kind: 'index';
      readonly object: Expression;
      readonly key: Expression;
      readonly line: number;
    };

export type Expression =
  | AssignmentTarget
  | Call
  | Binary
  | { readonly kind: 'constant'; readonly value: undefined | boolean | number | string }
  | { readonly kind: 'vararg' }
  | { readonly kind: 'function'; readonly body: FunctionBody }
  | { readonly kind: 'table'; readonly fields: readonly Field[] }
  | { readonly kind: 'parentheses'; readonly inner: Expression }
  | {
      readonly kind: 'unary';
      readonly operator: string;
      readonly operand: Expression;
      readonly line: number;
    };

export interface Branch {
  readonly condition: Expression;
  readonly block: Block;
}

export interface ForLoop {
  readonly kind: 'count' | 'iterate';
  readonly variables: readonly Variable[];
  readonly values: readonly Expression[];
  readonly block: Block;
  readonly line: number;
}

export interface Assignment {
  readonly kind: 'assign';
  readonly places: readonly AssignmentTarget[];
  readonly values: readonly Expression[];
  readonly line: number;
}

export type Statement =
  | Call
  | ForLoop
  | Assignment
  | {
      readonly kind: 'declare';
      readonly variables: readonly Variable[];
      readonly values: readonly Expression[];
    }
  | { readonly kind: 'do'; readonly block: Block }
  | { readonly kind: 'if'; readonly branches: readonly Branch[]; readonly otherwise: Block }
  | (Branch & { readonly kind: 'while' | 'repeat'; readonly line: number })
  | { readonly kind: 'return'; readonly values: readonly Expression[]; readonly line: number }
  | { readonly kind: 'break' };

export type Block = readonly Statement[];

/** Whether an expression can produce any number of values. */
export function isOpen(expression: Expression | undefined): boolean {
  return expression?.kind === 'call' || expression?.kind === 'vararg';
}
