/** Compose's `.env` files and its interpolation. Source: the Compose specification, "Interpolation". */
import type { PlacedText } from '../../shell/Origins.ts';
import type { Variable } from '../container/Container.ts';

/** Returns the value of a variable, or undefined if it is not set. */
export type LookUp = (name: string) => string | undefined;

const ASSIGNMENT =
  /^\s*(?:export\s+)?([\w.-]+)\s*[=:]\s*(?:"((?:\\.|[^"\\])*)"|'([^']*)'|(.*?))\s*(?:\s#.*)?$/;

/** @param outer the variables that the file may use, which take precedence over its own */
export function variablesIn(
  { text, at }: PlacedText,
  unset: (name: string) => string,
  outer: ReadonlyMap<string, Variable> = new Map(),
): ReadonlyMap<string, Variable> {
  const variables = new Map<string, Variable>();
  for (const [index, line] of text.split('\n').entries()) {
    const [, name, double, single, bare = ''] = ASSIGNMENT.exec(line) ?? [];
    if (name === undefined) continue;
    const given = double?.replaceAll(/\\(["\\])/g, '$1') ?? bare;
    const value =
      single ??
      interpolate(given, (other) => (outer.get(other) ?? variables.get(other))?.value, unset);
    variables.set(name, { value, at: { ...at, line: index + 1 } });
  }
  return variables;
}

/** @param unset returns the text for a variable that has neither a value nor a default */
export function interpolate(text: string, lookUp: LookUp, unset: (name: string) => string): string {
  let result = '';
  for (let rest = text; rest !== '';) {
    const found = /\$(?:\$|([A-Za-z_]\w*)|\{([A-Za-z_]\w*)(:?[-?+])?)/.exec(rest);
    if (found === null) return result + rest;
    const [whole, bare, braced, operator = ''] = found;
    const start = found.index + whole.length;
    const end = braced === undefined ? start : closingBrace(rest, start);
    const name = bare ?? braced;
    const operand = (): string => interpolate(rest.slice(start, end), lookUp, unset);
    result += rest.slice(0, found.index);
    result += name === undefined ? '$' : (valueOf(lookUp(name), operator, operand) ?? unset(name));
    rest = rest.slice(braced === undefined ? end : end + 1);
  }
  return result;
}

function valueOf(
  value: string | undefined,
  operator: string,
  operand: () => string,
): string | undefined {
  const isSet = value !== undefined && (value !== '' || !operator.startsWith(':'));
  if (operator.endsWith('+')) return isSet ? operand() : '';
  return !isSet && operator.endsWith('-') ? operand() : value;
}

function closingBrace(text: string, from: number): number {
  let depth = 0;
  for (let at = from; at < text.length; at++) {
    if (text[at] === '{') depth++;
    else if (text[at] === '}' && depth-- === 0) return at;
  }
  return text.length;
}
