/** Lua's patterns, by backtracking. Places count from 0; -1 = no match. Source: Lua 5.1.5, lstrlib.c. */
import { cString } from '../../../../base/cString.ts';
import { partOf, spend } from '../meter.ts';
import { libraryError } from '../positions.ts';
import type { Machine, Value } from '../values.ts';

/** LUA_MAXCAPTURES. */
const CAPTURES_MAX = 32;
/** Lengths of captures that have none. */
const UNFINISHED = -1;
const POSITION = -2;

/** For each letter behind `%`, which bytes it stands for in the locale C. */
const CLASSES = new Map(
  Object.entries({
    a: /[A-Za-z]/,
    c: /[^ -~\x80-\xff]/,
    d: /\d/,
    l: /[a-z]/,
    p: /[!-/:-@[-`{-~]/,
    s: /[ \t-\r]/,
    u: /[A-Z]/,
    w: /[A-Za-z0-9]/,
    x: /[0-9A-Fa-f]/,
    z: new RegExp(String.fromCharCode(0)),
  }).flatMap(([letter, members]) => {
    const bytes = Array.from({ length: 256 }, (_, byte) => members.test(String.fromCharCode(byte)));
    return [
      [letter, bytes],
      [letter.toUpperCase(), bytes.map((is) => !is)],
    ] as const;
  }),
);

function isInClass(byte: number, letter: string): boolean {
  return CLASSES.get(letter)?.[byte] ?? letter.charCodeAt(0) === byte;
}

export class Matcher {
  /** Of the latest match. */
  start = 0;
  end = -1;
  private readonly m: Machine;
  private readonly text: string;
  private readonly pattern: string;
  private readonly captures: { readonly start: number; length: number }[] = [];

  constructor(m: Machine, text: string, pattern: string) {
    this.m = m;
    this.text = text;
    this.pattern = cString(pattern);
  }

  /** Looks for the first match from here on. @param heedsAnchor a leading `^` ties it to `from` */
  search(from: number, heedsAnchor: boolean): boolean {
    const isAnchored = heedsAnchor && this.pattern.startsWith('^');
    for (this.start = from; this.start <= this.text.length; this.start++) {
      this.captures.length = 0;
      this.end = this.match(this.start, isAnchored ? 1 : 0);
      if (this.end >= 0 || isAnchored) break;
    }
    return this.end >= 0 && this.start <= this.text.length;
  }

  get whole(): string {
    return partOf(this.text, this.start, this.end);
  }

  /** The whole match stands for the first capture of a pattern without any. */
  capture(number: number): Value {
    const capture = this.captures[number];
    if (capture === undefined && number === 0) return this.whole;
    if (capture === undefined) throw libraryError(this.m, 'invalid capture index');
    const { start, length } = capture;
    if (length === UNFINISHED) throw libraryError(this.m, 'unfinished capture');
    return length === POSITION ? start + 1 : partOf(this.text, start, start + length);
  }

  allCaptures(orWhole: boolean): Value[] {
    if (orWhole && this.captures.length === 0) return [this.whole];
    return this.captures.map((_, number) => this.capture(number));
  }

  private match(from: number, first: number): number {
    const { pattern, text } = this;
    for (let at = from, item = first; at >= 0;) {
      spend(2);
      const sign = pattern[item];
      if (sign === undefined) return at;
      if (sign === '(') return this.open(at, item + 1);
      if (sign === ')') return this.close(at, item + 1);
      if (sign === '$' && item + 1 === pattern.length) return at === text.length ? at : -1;
      if (sign === '%' && /[bf\d]/.test(pattern.charAt(item + 1))) {
        [at, item] = this.special(at, item + 1);
        continue;
      }
      const end = this.itemEnd(item);
      const repeat = pattern[end];
      if (repeat === '*') return this.longest(at, item, end);
      if (repeat === '-') return this.shortest(at, item, end);
      const fits = this.fits(at, item, end);
      if (repeat === '+') return fits ? this.longest(at + 1, item, end) : -1;
      if (repeat === '?') {
        const found = fits ? this.match(at + 1, end + 1) : -1;
        if (found >= 0) return found;
        item = end + 1;
      } else {
        at = fits ? at + 1 : -1;
        item = end;
      }
    }
    return -1;
  }

  /** `%b`, `%f` and `%1`. @returns where text and pattern go on */
  private special(at: number, letter: number): [at: number, item: number] {
    const { pattern, text, m } = this;
    if (pattern[letter] === 'b') return [this.balanced(at, letter + 1), letter + 3];
    if (pattern[letter] === 'f') {
      if (pattern[letter + 1] !== '[') throw libraryError(m, "missing '[' after '%f' in pattern");
      const end = this.itemEnd(letter + 1);
      const isIn = (place: number): boolean =>
        this.isInSet(text.charCodeAt(place) || 0, letter + 1, end);
      return [!isIn(at - 1) && isIn(at) ? at : -1, end];
    }
    const { start = 0, length = UNFINISHED } = this.captures[Number(pattern[letter]) - 1] ?? {};
    if (length === UNFINISHED) throw libraryError(m, 'invalid capture index');
    spend(Math.max(0, length >> 4));
    const isSame = length >= 0 && text.startsWith(text.slice(start, start + length), at);
    return [isSame ? at + length : -1, letter + 1];
  }

  private balanced(from: number, item: number): number {
    const [opening, closing] = [this.pattern[item], this.pattern[item + 1]];
    if (closing === undefined) throw libraryError(this.m, 'unbalanced pattern');
    if (this.text[from] !== opening) return -1;
    for (let at = from + 1, open = 1; at < this.text.length; at++) {
      spend(1);
      if (this.text[at] !== closing) open += Number(this.text[at] === opening);
      else if (--open === 0) return at + 1;
    }
    return -1;
  }

  private itemEnd(item: number): number {
    const { pattern, m } = this;
    if (pattern[item] === '%') {
      if (item + 1 === pattern.length) throw libraryError(m, "malformed pattern (ends with '%')");
      return item + 2;
    }
    if (pattern[item] !== '[') return item + 1;
    let at = pattern[item + 1] === '^' ? item + 2 : item + 1;
    do {
      if (at >= pattern.length) throw libraryError(m, "malformed pattern (missing ']')");
      at += pattern[at] === '%' ? 2 : 1;
    } while (pattern[at] !== ']');
    return at + 1;
  }

  private fits(at: number, item: number, end: number): boolean {
    if (at >= this.text.length) return false;
    const byte = this.text.charCodeAt(at);
    const sign = this.pattern[item];
    spend(end - item);
    if (sign === '%') return isInClass(byte, this.pattern.charAt(item + 1));
    if (sign === '[') return this.isInSet(byte, item, end);
    return sign === '.' || this.pattern.charCodeAt(item) === byte;
  }

  private isInSet(byte: number, item: number, end: number): boolean {
    const { pattern } = this;
    const isNegated = pattern[item + 1] === '^';
    for (let at = item + (isNegated ? 2 : 1); at < end - 1; at++) {
      const first = pattern.charCodeAt(at);
      if (pattern[at] === '%') {
        if (isInClass(byte, pattern.charAt(++at))) return !isNegated;
        continue;
      }
      if (pattern[at + 1] === '-' && at + 2 < end - 1) at += 2;
      if (first <= byte && byte <= pattern.charCodeAt(at)) return !isNegated;
    }
    return isNegated;
  }

  private longest(from: number, item: number, end: number): number {
    let at = from;
    while (this.fits(at, item, end)) at++;
    for (; at >= from; at--) {
      const found = this.match(at, end + 1);
      if (found >= 0) return found;
    }
    return -1;
  }

  private shortest(from: number, item: number, end: number): number {
    for (let at = from; ; at++) {
      const found = this.match(at, end + 1);
      if (found >= 0 || !this.fits(at, item, end)) return found;
    }
  }

  private open(at: number, item: number): number {
    if (this.captures.length >= CAPTURES_MAX) throw libraryError(this.m, 'too many captures');
    const isPosition = this.pattern[item] === ')';
    this.captures.push({ start: at, length: isPosition ? POSITION : UNFINISHED });
    const found = this.match(at, isPosition ? item + 1 : item);
    if (found < 0) this.captures.pop();
    return found;
  }

  private close(at: number, item: number): number {
    const capture = this.captures.findLast(({ length }) => length === UNFINISHED);
    if (capture === undefined) throw libraryError(this.m, 'invalid pattern capture');
    capture.length = at - capture.start;
    const found = this.match(at, item);
    if (found < 0) capture.length = UNFINISHED;
    return found;
  }
}
