/** `grep`, `egrep` and `fgrep`. A terminal shows no colours, so `--color` changes nothing. */
import { hasRawBytes } from '../../../model/base/utf8.ts';
import { optionOf, type Options } from '../options.ts';
import { resolvePath } from '../paths.ts';
import { Pattern } from '../Pattern.ts';
import { escapePattern } from '../patterns.ts';
import { isLink, walkFiles } from '../system/files.ts';
import type { FileSystem } from '../system/Platform.ts';
import { print, printError, systemCall } from '../system/ProcessContext.ts';
import { NULL_DEVICE } from '../system/processes.ts';
import { gnuPattern, requirePattern } from '../text/gnuPattern.ts';
import { withoutLineFeed } from '../text/lines.ts';
import { filterLines, inputNames, isOwnOutput } from './input.ts';
import { command, parseCount, type ShellCall } from './Program.ts';

const OPTIONS =
  'E|extended-regexp F|fixed-strings P v|invert-match i|ignore-case c|count n|line-number o|only-matching ' +
  'w x r|recursive R l L q|quiet s h H a|text e|regexp= m|max-count= A= B= C= color|colour line-buffered';
/** The start of a Perl pattern up to `\K`, which `-o` does not print. It becomes the first group. */
const KEPT_OUT = /^((?:[^|()\\]|\\[^K])*)\\K/;

export const grep = command(OPTIONS, function* (call, options) {
  const { given, operands } = options;
  const sources = given.get('e') ?? operands.slice(0, 1);
  if (sources.length === 0)
    return yield* printError(
      "Usage: grep [OPTION]... PATTERNS [FILE]...\nTry 'grep --help' for more information.",
      2,
    );
  const pattern = compile(
    call,
    options,
    sources.flatMap((one) => one.split('\n')),
  );
  const named = operands.slice(given.has('e') ? 0 : 1);
  const names =
    given.has('r') || given.has('R')
      ? yield* systemCall(({ files }) => filesBelow(files, call.directory, named, given.has('R')))
      : inputNames(named);
  const showsNames =
    given.has('H') || (!given.has('h') && (names.length > 1 || names[0] !== (named[0] ?? '-')));
  const printsLines =
    !['q', 'l', 'L', 'c'].some((flag) => given.has(flag)) &&
    Number(optionOf(options, 'm') ?? 2) > 1;
  let isFound = false;
  let isRead = true;
  if (given.has('s'))
    yield* systemCall(
      ({ process }) => void (process.descriptors = process.descriptors.with(2, NULL_DEVICE)),
    );
  for (const name of names) {
    if (printsLines && (yield* systemCall((context) => isOwnOutput(context, call, name)))) {
      isRead = false;
      yield* printError(`grep: ${name}: input file is also the output`);
      continue;
    }
    const label = name === '-' ? '(standard input)' : name;
    const search: Search = new Search(pattern, options, showsNames ? label : '', isFound);
    if (
      !(yield* filterLines(
        call,
        [name],
        (line, isBinary) => search.take(withoutLineFeed(line), isBinary),
        () => search.isDone,
      ))
    )
      isRead = false;
    else if (given.has(search.count > 0 ? 'l' : 'L')) yield* print(`${label}\n`);
    else if (given.has('c') && !given.has('q'))
      yield* print(`${showsNames ? `${label}:` : ''}${search.count}\n`);
    if (search.hasBinaryMatch) yield* printError(`grep: ${label}: binary file matches`);
    isFound ||= search.count > 0;
    if (isFound && given.has('q')) return 0;
  }
  return isRead ? Number(!isFound) : 2;
});

function compile(
  { name, steps }: ShellCall,
  { given }: Options,
  sources: readonly string[],
): Pattern {
  const isFixed = given.has('F') || name === 'fgrep';
  const isExtended = isFixed || given.has('E') || name === 'egrep';
  const source = (isFixed ? sources.map(escapePattern) : sources).join(
    isExtended || given.has('P') ? '|' : '\\|',
  );
  return given.has('P')
    ? requirePattern(Pattern.perl(source.replace(KEPT_OUT, '($1)'), steps, given.has('i')), source)
    : gnuPattern(source, steps, isExtended, given.has('i'));
}

function filesBelow(
  files: FileSystem,
  directory: string,
  named: readonly string[],
  readsLinks: boolean,
): readonly string[] {
  const all =
    named.length > 0
      ? named.flatMap((name) => walkFiles(files, directory, name))
      : walkFiles(files, directory, '.').map((name) => name.slice(2) || name);
  return all
    .filter((name) => readsLinks || named.includes(name) || !isLink(files, directory, name))
    .filter((name) => (files.status(resolvePath(directory, name))?.kind ?? 'text') === 'text');
}

/** The search in one file. */
class Search {
  count = 0;
  /** Whether a selected line was not printed because it is not text. */
  hasBinaryMatch = false;
  readonly #pattern: Pattern;
  readonly #given: Options['given'];
  readonly #hasPrefix: boolean;
  readonly #label: string;
  readonly #limits: { readonly before: number; readonly after: number; readonly count: number };
  readonly #before: string[] = [];
  #number = 0;
  #afterLeft = 0;
  /** The number of the last printed line. It is -1 if that was in an earlier file. */
  #printed: number | null;

  constructor(pattern: Pattern, options: Options, label: string, hasPrinted: boolean) {
    const lines = (flag: string): number =>
      parseCount(
        optionOf(options, flag) ?? optionOf(options, 'C') ?? '0',
        'context length argument',
      );
    this.#pattern = pattern;
    this.#given = options.given;
    this.#hasPrefix =
      this.#has('P') && KEPT_OUT.test((options.given.get('e') ?? options.operands)[0] ?? '');
    this.#label = label;
    this.#printed = hasPrinted ? -1 : null;
    this.#limits = {
      before: lines('B'),
      after: lines('A'),
      count: this.#has('qlL') ? 1 : parseCount(optionOf(options, 'm') ?? '999999999', 'max count'),
    };
  }

  get isDone(): boolean {
    return this.count >= this.#limits.count && this.#afterLeft === 0;
  }

  /** Returns the output for the next line. */
  take(line: string, isBinary: boolean): string {
    const parts = this.#partsOf(line);
    const isSelected = parts.length > 0 !== this.#has('v') && this.count < this.#limits.count;
    this.#number++;
    if (isSelected) this.count++;
    if (this.#has('qlLc')) return '';
    if (!this.#has('a') && (isBinary || (!this.#has('o') && hasRawBytes(line)))) {
      this.hasBinaryMatch ||= isSelected;
      return '';
    }
    if (this.#has('o'))
      return isSelected ? parts.map((part) => part && this.#format(part, ':')).join('') : '';
    const text = this.#format(line, isSelected ? ':' : '-');
    if (!isSelected && this.#afterLeft === 0) {
      if (this.#before.push(text) > this.#limits.before) this.#before.shift();
      return '';
    }
    const hasGap =
      this.#has('ABC') &&
      this.#printed !== null &&
      this.#number - this.#before.length > this.#printed + 1;
    this.#printed = this.#number;
    this.#afterLeft = isSelected ? this.#limits.after : this.#afterLeft - 1;
    return (hasGap ? '--\n' : '') + this.#before.splice(0).join('') + text;
  }

  #partsOf(line: string): readonly string[] {
    if (!this.#has('owx')) return this.#pattern.test(line) ? [line] : [];
    return [...this.#pattern.matches(line)]
      .filter(({ from, to }) =>
        this.#has('x')
          ? to - from === line.length
          : !this.#has('w') || !/\w/.test(line.charAt(from - 1) + line.charAt(to)),
      )
      .map(({ groups: [whole = '', prefix = ''] }) =>
        whole.slice(this.#hasPrefix ? prefix.length : 0),
      );
  }

  #format(text: string, mark: string): string {
    return `${this.#label && this.#label + mark}${this.#has('n') ? this.#number + mark : ''}${text}\n`;
  }

  #has(flags: string): boolean {
    for (const flag of flags) if (this.#given.has(flag)) return true;
    return false;
  }
}
