/** Expands `$name` and `${name…}`. Source: the Bash manual, "Shell Parameter Expansion". */
import type { ParameterExpansionPart, ParameterOperation } from 'unbash';
import type { Shell, Words } from './Shell.ts';
import { hasUnknown, hasUnknownOutput, mayBeEmpty } from './Unknowns.ts';

/** Returns undefined if the parameter is not set. */
export function valuesOf(shell: Shell, name: string): readonly string[] | undefined {
  const positional = shell.parameters.slice(1);
  if (name === '@') return positional;
  if (name === '*') return [positional.join(' ')];
  if (name === '#') return [String(positional.length)];
  if (name === '?')
    return [shell.isSuccess(shell.status) ? '0' : String(Number(shell.status) || 1)];
  if (/^(?:[$!]|RANDOM)$/.test(name)) return [shell.machine.unknowns.value(`$${name}`)];
  const value = /^\d+$/.test(name) ? shell.parameters[Number(name)] : shell.get(name);
  return value === undefined ? undefined : [value];
}

export function isEmpty(shell: Shell, text: string): boolean {
  return text === '' || (mayBeEmpty(text) && shell.ask(`empty ${text}`));
}

export function expandParameter(words: Words, part: ParameterExpansionPart): readonly string[] {
  const { shell } = words;
  const { prefix, operation } = part;
  if (prefix === '!' && part.index)
    return (shell.variables.get(part.parameter) ?? []).map((_, at) => String(at));
  const name = prefix === '!' ? (valuesOf(shell, part.parameter)?.[0] ?? '') : part.parameter;
  const index = part.index && words.text(part.index);
  const values = index === undefined ? valuesOf(shell, name) : elementsOf(shell, name, index);
  if (prefix === '#') {
    const length = index === '@' ? values?.length : values?.[0]?.length;
    const isKnown = !(values ?? []).some(hasUnknown);
    return [isKnown ? String(length ?? 0) : shell.machine.unknowns.value(`$${name}`)];
  }
  if (operation?.type === 'Default') {
    const { operator, operand } = operation;
    const isSet = values !== undefined && !(operator[0] === ':' && isEmpty(shell, values.join('')));
    if (operator.endsWith('+')) return [isSet ? words.text(operand) : ''];
    if (isSet) return values;
    if (operator.endsWith('?')) shell.jump = 'exit';
    if (operator.endsWith('=')) shell.variables.set(name, [words.text(operand)]);
    return [words.text(operand)];
  }
  const all = values ?? (index === '@' ? [] : ['']);
  if (operation?.type === 'Slice' && (index === '@' || name === '@'))
    return sliceOf(words, operation, name === '@' ? shell.parameters : all);
  return operation === undefined ? all : all.map((value) => transform(words, operation, value));
}

function elementsOf(shell: Shell, name: string, index: string): readonly string[] | undefined {
  const all = shell.variables.get(name);
  if (all === undefined || index === '@') return all;
  if (index === '*') return [all.join(' ')];
  // An unknown output may consist of any number of elements.
  const value = all.at(Number(shell.get(index) ?? index)) ?? all.find(hasUnknownOutput);
  return value === undefined ? undefined : [value];
}

function transform(words: Words, operation: ParameterOperation, value: string): string {
  const { unknowns } = words.shell.machine;
  const unknown = (): string => unknowns.output(unknowns.nameIn(value), `${operation.pos}${value}`);
  if (operation.type === 'Replace') {
    const { operator, pattern, replacement } = operation;
    const source = `${operator === '/#' ? '^' : ''}${words.pattern(pattern)}${operator === '/%' ? '$' : ''}`;
    return value.replace(new RegExp(source, operator === '//' ? 'g' : ''), () =>
      words.text(replacement),
    );
  }
  if (operation.type === 'CaseModification' && operation.operator.length === 2)
    return operation.operator[0] === '^' ? value.toUpperCase() : value.toLowerCase();
  if (hasUnknown(value)) return unknown();
  if (operation.type === 'Remove')
    return without(value, operation.operator, new RegExp(`^${words.pattern(operation.operand)}$`));
  return operation.type === 'Slice'
    ? sliceOf(words, operation, value.split('')).join('')
    : unknown();
}

function sliceOf(
  words: Words,
  { offset, length }: Extract<ParameterOperation, { type: 'Slice' }>,
  items: readonly string[],
): readonly string[] {
  const numberOf = (text: string): number =>
    Number(words.shell.get(text) ?? text.replaceAll(/[()]/g, ''));
  const rest = items.slice(numberOf(words.text(offset)));
  return length ? rest.slice(0, numberOf(words.text(length))) : rest;
}

/** Removes the shortest or the longest matching prefix (`#`, `##`) or suffix (`%`, `%%`). */
function without(value: string, operator: string, pattern: RegExp): string {
  for (let step = 0; step <= value.length; step++) {
    const length = operator.length === 2 ? value.length - step : step;
    const cut = operator[0] === '#' ? length : value.length - length;
    const [head, tail] = [value.slice(0, cut), value.slice(cut)];
    if (pattern.test(operator[0] === '#' ? head : tail)) return operator[0] === '#' ? tail : head;
  }
  return value;
}
