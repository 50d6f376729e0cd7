/** Expands the words of a command: quotes, variables, substitutions, braces and file patterns. */
import type { ParsedScript, Word, WordPart } from 'unbash';
import { calculate } from './calculate.ts';
import { expandParameter, valuesOf } from './parameters.ts';
import { baseName, folderOf } from './paths.ts';
import { escapeRegExp, globSource } from './patterns.ts';
import type { Shell, Words } from './Shell.ts';

/** The longest list that `{1..N}` or `seq` produces. */
const SEQUENCE_MAX = 2_048;

export class Expander implements Words {
  readonly shell: Shell;

  constructor(shell: Shell) {
    this.shell = shell;
  }

  text(word: Pick<Word, 'value' | 'parts'> | undefined): string {
    if (word?.parts === undefined) return word?.value ?? '';
    return word.parts.map((part) => this.#valuesOf(part).join(' ')).join('');
  }

  pattern(word: Word, convert: (text: string) => string = globSource): string {
    if (word.parts === undefined) return convert(word.text);
    const sources = word.parts.map((part) => {
      const text = part.type === 'Literal' ? part.text : this.#valuesOf(part).join(' ');
      return part.type.endsWith('Quoted') ? escapeRegExp(text) : convert(text);
    });
    return sources.join('');
  }

  fields(word: Word): readonly string[] {
    const { parts } = word;
    if (parts === undefined) return this.#matchingFiles(word.value);
    const at = parts.findIndex(({ type }) => type === 'BraceExpansion');
    const braces = parts[at];
    if (braces === undefined) return this.#split(parts);
    return alternativesOf(braces.text).flatMap((value) => {
      const literal = { ...braces, type: 'Literal', value, text: value } as const;
      return this.fields({ ...word, parts: parts.with(at, literal) });
    });
  }

  #split(parts: readonly WordPart[]): readonly string[] {
    const fields: (string | null)[] = [null];
    const append = (values: readonly (string | null)[]): void => {
      const [first = null, ...rest] = values;
      if (first !== null) fields[fields.length - 1] = (fields.at(-1) ?? '') + first;
      fields.push(...rest);
    };
    for (const part of parts) {
      if (part.type === 'DoubleQuoted' && part.parts.length > 0)
        for (const inner of part.parts) append(this.#valuesOf(inner));
      else if (part.type === 'Literal' || part.type.endsWith('Quoted'))
        append(this.#valuesOf(part));
      else append(splitFields(this.#valuesOf(part), this.shell.get('IFS')));
    }
    const last = parts.at(-1);
    const isPattern = last?.type === 'Literal' && last.text.includes('*');
    return fields.flatMap((one) =>
      one === null ? [] : isPattern ? this.#matchingFiles(one) : one,
    );
  }

  #matchingFiles(pattern: string): readonly string[] {
    if (!/\/[^/]*\*[^/]*$/.test(pattern)) return [pattern];
    const name = new RegExp(`^${globSource(baseName(pattern))}$`);
    const all = this.shell.machine.files.list(this.shell.pathOf(folderOf(pattern)));
    const found = all.filter((path) => name.test(baseName(path)));
    return found.length > 0 ? found : [pattern];
  }

  /** Returns several values only for `$@` and `${array[@]}`. */
  #valuesOf(part: WordPart): readonly string[] {
    const { unknowns } = this.shell.machine;
    switch (part.type) {
      case 'Literal':
      case 'SingleQuoted':
      case 'AnsiCQuoted':
        return [part.value];
      case 'DoubleQuoted':
      case 'LocaleString':
        return [this.text({ value: '', parts: part.parts })];
      case 'SimpleExpansion':
        return valuesOf(this.shell, part.text.slice(1)) ?? [''];
      case 'ParameterExpansion':
        return expandParameter(this, part);
      case 'CommandExpansion':
        return [part.script ? outputOf(this.shell, part.script).replace(/\n+$/, '') : ''];
      case 'ArithmeticExpansion':
        return [String(calculate(this, part.expression) ?? unknowns.value('a calculation'))];
      case 'BraceExpansion':
      case 'ExtendedGlob':
        return [part.text];
      case 'ProcessSubstitution':
        return [unknowns.output('a process substitution', part.text)];
    }
  }
}

/** Splits unquoted values at the characters of `IFS`. Null stands for a field that is empty so far. */
function splitFields(values: readonly string[], separators = ' \t\n'): readonly (string | null)[] {
  const spaces = `[${separators.replaceAll(/\S/g, '')}]`;
  const others = `[${separators.replaceAll(/\s/g, '').replaceAll(/[\\\]^-]/g, '\\$&')}]`;
  const separator = new RegExp(`${spaces}*(${others})${spaces}*|${spaces}+`);
  return values.flatMap((value) => {
    // A separator that is not white space also ends an empty field.
    const parts: readonly (string | undefined)[] = value.split(separator);
    return parts.flatMap((part, at) => (at % 2 === 1 ? [] : [part || (parts[at + 1] ? '' : null)]));
  });
}

function outputOf(shell: Shell, script: ParsedScript): string {
  let output = '';
  const streams = { input: { text: '' }, write: (text: string) => void (output += text) };
  shell.status = shell.machine.run(
    Object.assign(shell.subshell(), { exitsOnError: false }),
    script,
    streams,
  );
  return output;
}

function alternativesOf(braces: string): readonly string[] {
  const [, from, to] = /^\{(\d+)\.\.(\d+)\}$/.exec(braces) ?? [];
  if (from === undefined) return braces.slice(1, -1).split(',');
  return sequence(Number(from), Number(to));
}

export function sequence(from: number, to: number): readonly string[] {
  const length = Math.min(SEQUENCE_MAX, to - from + 1);
  return Array.from({ length }, (_, at) => String(from + at));
}
