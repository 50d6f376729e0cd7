/** A chunk as a tree, its names resolved. A `line` is the one that an error of that operation tells. */

export interface Variable {
  readonly name: string;
  /** A function inside its scope uses it: it lives in a cell. */
  isCaptured: boolean;
}

export interface FunctionBody {
  readonly parameters: readonly Variable[];
  readonly isVararg: boolean;
  /** Lua 5.0's table `arg` of a function with `...`; it is nil where the function uses `...` itself. */
  readonly arg: { readonly variable: Variable; readonly isFilled: boolean } | null;
  /** Variables of the functions around it that it uses. */
  readonly upvalues: readonly Variable[];
  readonly block: Block;
}

export interface Call {
  readonly kind: 'call';
  /** With a method, the object. */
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
  /** Null for an item of the list. */
  readonly key: Expression | null;
  readonly value: Expression;
  readonly line: number;
}

export type Place =
  | { readonly kind: 'local' | 'upvalue'; readonly variable: Variable }
  | { readonly kind: 'global'; readonly name: string; readonly line: number }
  | {
      readonly kind: 'index';
      readonly object: Expression;
      readonly key: Expression;
      readonly line: number;
    };

export type Expression =
  | Place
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
  readonly places: readonly Place[];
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

/** Whether it may give any number of values. */
export function isOpen(expression: Expression | undefined): boolean {
  return expression?.kind === 'call' || expression?.kind === 'vararg';
}
