/** Expands the words of a command: quotes, variables, substitutions, braces and file patterns. */
import type { ParsedScript, Word, WordPart } from 'unbash';
import { calculate } from './calculate.ts';
import { matchingFiles, patternOf, splitFields, textOf, type Piece } from './fields.ts';
import { expandParameter, plainParameter } from './parameters.ts';
import type { Shell, ExitStatus, Streams, Words } from './Shell.ts';

/** A `single` word, such as the value of an assignment, is not split, although it is not in quotes. */
type Context = 'fields' | 'single' | 'quoted';

const BREAK: Piece = { kind: 'break', text: ' ' };

export class Expander implements Words {
  readonly shell: Shell;
  /** The status of the last command substitution, or null if there was none. */
  status: ExitStatus | null = null;
  readonly #streams: Streams;

  constructor(shell: Shell, streams: Streams) {
    this.shell = shell;
    this.#streams = streams;
  }

  text(word: Pick<Word, 'value' | 'parts'> | undefined, isQuoted = false): string {
    if (word?.parts === undefined) return this.shell.machine.steps.text(word?.value ?? '');
    return textOf(this.#piecesOf(word.parts, isQuoted ? 'quoted' : 'single'));
  }

  pattern(word: Word): string {
    return patternOf(this.#piecesOf(partsOf(word), 'single'));
  }

  fields(word: Word): readonly string[] {
    const { shell } = this;
    if (!/[^\w./:=,@%+-]/.test(word.text)) return [shell.machine.steps.text(word.value)];
    if (/^~\/[\w./-]*$/.test(word.text))
      return [shell.machine.unknowns.value('~') + word.text.slice(1)];
    if (/^~(?:root|[+-])?(?:\/|$)/.test(word.text))
      return [shell.machine.unknowns.value(word.text)];
    return this.#withBraces(partsOf(word))
      .flatMap((parts) => splitFields(shell, this.#piecesOf(parts, 'fields')))
      .flatMap((field) => matchingFiles(shell, field));
  }

  /** Braces that are not supported remain, and expand to an unknown. */
  #withBraces(parts: readonly WordPart[]): readonly (readonly WordPart[])[] {
    let words = [parts];
    for (const [at, part] of parts.entries()) {
      const isBraces = part.type === 'BraceExpansion' && parts[at - 1]?.type !== 'SimpleExpansion';
      const values = isBraces ? alternativesOf(this.shell, part.text) : null;
      if (values === null) continue;
      this.shell.machine.steps.spend(words.length * values.length * (2 + parts.length));
      words = words.flatMap((one) =>
        values.map((value) => one.with(at, { ...part, type: 'Literal', value, text: value })),
      );
    }
    return words;
  }

  #piecesOf(parts: readonly WordPart[], context: Context): readonly Piece[] {
    const pieces: Piece[] = [];
    for (const part of parts)
      for (const piece of this.#expand(part, context)) {
        this.shell.machine.steps.text(piece.text);
        pieces.push(piece);
      }
    return pieces;
  }

  #expand(part: WordPart, context: Context): readonly Piece[] {
    const { shell } = this;
    const kind = context === 'quoted' ? 'quoted' : 'expanded';
    switch (part.type) {
      case 'Literal':
        return context === 'quoted' ? [{ kind, text: part.value }] : literalPieces(part.text);
      case 'SingleQuoted':
      case 'AnsiCQuoted':
        return [{ kind: 'quoted', text: part.value }];
      case 'DoubleQuoted':
      case 'LocaleString':
        return part.parts.length === 0
          ? [{ kind: 'quoted', text: '' }]
          : this.#piecesOf(part.parts, 'quoted');
      case 'SimpleExpansion':
        return this.#list(plainParameter(shell, part.text.slice(1)), part.text === '$*', context);
      case 'ParameterExpansion': {
        const result = expandParameter(this, part);
        if ('type' in result) return this.#operand(result, context);
        return this.#list(result, part.parameter === '*' || part.index?.text === '*', context);
      }
      case 'CommandExpansion':
        return [{ kind, text: part.script ? this.#outputOf(part.script) : '' }];
      case 'ArithmeticExpansion': {
        const value = calculate(this, part.expression);
        return [{ kind, text: String(value ?? shell.machine.unknowns.value('a calculation')) }];
      }
      case 'BraceExpansion':
        if (context !== 'fields' && part.parts === undefined) return literalPieces(part.text);
        return [{ kind, text: shell.unknown('a brace expansion', part.text) }];
      case 'ExtendedGlob':
        return [{ kind, text: shell.unknown('an extended pattern', part.text) }];
      case 'ProcessSubstitution':
        return [{ kind, text: shell.unknown('a process substitution', part.text) }];
    }
  }

  #list(values: readonly string[], isStar: boolean, context: Context): readonly Piece[] {
    const kind = context === 'quoted' ? 'quoted' : 'expanded';
    const separator = (this.shell.get('IFS') ?? ' ').charAt(0);
    const isJoined = context === 'fields' ? separator !== '' : isStar;
    for (const value of isJoined ? values : []) this.shell.machine.steps.text(value);
    if (isJoined) return [{ kind, text: values.join(separator) }];
    return values.flatMap((text, at): Piece[] => [...(at > 0 ? [BREAK] : []), { kind, text }]);
  }

  /** Expands the word in `${name:-word}`. Shells disagree about its quotes if the whole is quoted. */
  #operand(word: Word, context: Context): readonly Piece[] {
    const parts = partsOf(word);
    const isUnclear = ({ type, text }: WordPart): boolean =>
      type === 'SingleQuoted' || (type === 'Literal' && /\\[^$"\\]/.test(text));
    if (context === 'quoted' && parts.some(isUnclear))
      return [{ kind: 'quoted', text: this.shell.unknown('a default value', word.text) }];
    return this.#piecesOf(parts, context).map((piece) =>
      piece.kind === 'plain' ? { ...piece, kind: 'expanded' } : piece,
    );
  }

  #outputOf(script: ParsedScript): string {
    const { shell } = this;
    if (script.errors?.length) shell.report('unsupported', '$(…)');
    const subshell = shell.subshell();
    subshell.options.delete('errexit');
    let output = '';
    const write = (text: string): void => void (output += shell.machine.steps.text(text));
    this.status = shell.status = subshell.nested(() =>
      shell.machine.run(subshell, script, { ...this.#streams, write }),
    );
    let end = output.length;
    while (output[end - 1] === '\n') end--;
    return output.slice(0, end);
  }
}

function partsOf(word: Word): readonly WordPart[] {
  const { text, value, pos, end } = word;
  return word.parts ?? [{ type: 'Literal', text, value, pos, end }];
}

/** A backslash quotes the next character, or joins two lines. */
function literalPieces(text: string): readonly Piece[] {
  return text.split(/\\(.)/s).flatMap((one, at): Piece[] => {
    if (one === '' || (at % 2 === 1 && one === '\n')) return [];
    return [{ kind: at % 2 === 1 ? 'quoted' : 'plain', text: one }];
  });
}

/** Supports a list of plain words, and a range of numbers without padding or a step. */
function alternativesOf(shell: Shell, braces: string): readonly string[] | null {
  const [, from, to] = /^\{(0|[1-9]\d*)\.\.(0|[1-9]\d*)\}$/.exec(braces) ?? [];
  if (from !== undefined)
    return sequence(shell, Number(from), Number(from) > Number(to) ? -1 : 1, Number(to));
  return /^\{[^{}$`'"\\]*\}$/.test(braces) && braces.includes(',')
    ? braces.slice(1, -1).split(',')
    : null;
}

export function sequence(shell: Shell, from: number, step: number, to: number): readonly string[] {
  const length = Math.max(0, Math.floor((to - from) / step) + 1) || 0;
  shell.machine.steps.spend(2 * length);
  return Array.from({ length }, (_, at) => String(from + at * step));
}
