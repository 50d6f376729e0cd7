/**
 * Redacts passwords in text that is displayed, printed or exported. Results are meant to be shared
 * and often end up in CI logs.
 */
import { maskQuoted, normalizeTyped, splitUnquoted } from './typedText.ts';
import { SECRET_NAME } from './setup/secretDirectives.ts';

export const REDACTED = '***';
/** Matches what replaces a password in a shared run, and in a link of `check`. */
export const PLACEHOLDER = String.raw`(?:placeholder(?:-\d+)?|x{3,}[\da-w]{1,2}|xx?\d)`;

const NAMED = String.raw`(?:^|[\s,>])(?:--)?["']?(?:sentinel auth-pass [^\s"']+(?= [^#\s])|rename-command \S+|${SECRET_NAME})["']?(?: ?[=:] ?| )`;

/**
 * In each pattern, the first group is the text before a password and the second group is the
 * password.
 */
const RULES = {
  /** Matches a directive's value, which extends to the next directive, step or comment. */
  directive: new RegExp(
    String.raw`(${NAMED})(\S.*?)(?= --[a-z]|(?:, ?|; )[\w.-]+[ =]| # |$)`,
    'gi',
  ),
  /**
   * Matches a command argument, as in `CONFIG SET requirepass x` or `SENTINEL SET mymaster
   * auth-pass x`.
   */
  argument: new RegExp(String.raw`(${NAMED}|\b(?:redis|valkey)-cli(?: \S+)*? -a )(\S+)`, 'gi'),
  /** AUTH as a command, and as an option of HELLO and MIGRATE. */
  auth: /((?:^|[ >])["']?auth2?["']? )(.+?)(?= keys | setname |$)/gi,
  url: /(\brediss?:\/\/(?:[^\s:@]*:)?)(\S+)(?=@)/gi,
  /** ACL rules that add or remove a password or its hash. */
  acl: /( ["']?[<>#!])(\S+?)(?=["']?(?: |$))/g,
  /**
   * Matches a word in a list of ACL rules that is not a valid rule. Such a word is most likely a
   * password whose `>` prefix was left out.
   */
  aclWord:
    /( )(?<=(?:^ ?user|setuser) \S+(?: [^,]*)? )(?!(?:on|off|no(?:pass|commands)|(?:reset|all|clear)[a-z]*|[a-z-]*sanitize-payload)(?:[ ,)]|$))([a-z\d]\S*)/gi,
} as const;

/** The rules take quadratic time in the worst case, so the rest of a longer line is hidden unread. */
const LINE_CHARS_MAX = 8_192;

type Span = readonly [from: number, to: number];

/**
 * Replaces passwords with `***`.
 *
 * @param passwords the strings to hide in free text, such as a name or an error message. If
 *   omitted, the text is parsed as settings or faults, and passwords are recognized by their
 *   position.
 */
export function redact(text: string, passwords?: readonly string[]): string {
  if (passwords !== undefined) return passwords.reduce(hideEverywhere, text);
  return text.replaceAll(/[^\r\n]+/g, redactLine);
}

function redactLine(line: string): string {
  if (line.length > LINE_CHARS_MAX) {
    const wholeWords = line.slice(0, line.lastIndexOf(' ', LINE_CHARS_MAX - 1) + 1);
    return redactLine(wholeWords) + REDACTED;
  }
  const parts = partsOf(line);
  const hidden = parts.map((part) => spansIn(part).reduceRight(hideSpan, part));
  return hidden.every((part, at) => part === parts[at]) ? line : hidden.join(';');
}

/** The passwords in these settings and faults, the longest first. */
export function passwordsIn(texts: readonly string[]): readonly string[] {
  const values = texts
    .flatMap((text) => text.split(/[\r\n]+/))
    .flatMap(partsOf)
    .flatMap((part) => spansIn(part).map((span) => part.slice(...span)))
    // Also collect the last word of each match. In `AUTH user password` both arguments are matched
    // together, but the password may appear on its own elsewhere.
    .flatMap((value) => [value, splitUnquoted(value, / /g).at(-1) ?? ''])
    .map((value) => value.replace(/^(["'])(.*)\1$/, '$2'));
  return [...new Set(values)].toSorted((a, b) => b.length - a.length);
}

/**
 * Splits a line into settings at its semicolons. A command or a line with `--requirepass` is not
 * split, because a semicolon there can be part of a password.
 */
function partsOf(line: string): readonly string[] {
  const text = normalizeTyped(line);
  return isCommand(text) || / --[a-z]/i.test(text) ? [text] : splitUnquoted(text, /;/g);
}

function isCommand(text: string): boolean {
  return /^[^>;]*\w> ?[a-z"'-]/i.test(text) && !/^[^>]*(?:pass|auth)/i.test(text);
}

/**
 * Returns the positions of passwords, in order and without overlaps. Empty values are left visible,
 * to show that no password is set.
 */
function spansIn(part: string): readonly Span[] {
  const mask = maskQuoted(part);
  const rules = [
    isCommand(part) ? RULES.argument : RULES.directive,
    RULES.auth,
    RULES.url,
    ...(/user|acl/i.test(mask) ? [RULES.acl, RULES.aclWord] : []),
  ];
  const spans = rules
    .flatMap((rule) => [...mask.matchAll(rule)])
    .filter(([, , value]) => value !== '""' && value !== "''")
    .map(({ index, 0: all, 1: lead = '' }): Span => [index + lead.length, index + all.length])
    .toSorted(([a], [b]) => a - b);
  return spans.reduce<Span[]>((merged, [from, to]) => {
    const last = merged.at(-1);
    if (last === undefined || from > last[1]) return [...merged, [from, to]];
    return merged.with(-1, [last[0], Math.max(last[1], to)]);
  }, []);
}

function hideSpan(text: string, [from, to]: Span): string {
  return `${text.slice(0, from)}${REDACTED}${text.slice(to)}`;
}

/**
 * Redacts every occurrence of a password. A short password is redacted only as a whole word. A
 * trivial password such as `A` or `1` is not redacted at all, because readers could guess it from
 * the places where text was hidden.
 */
function hideEverywhere(text: string, password: string): string {
  if (/^(?:.?|\d{2,3})$/s.test(password)) return text;
  if (password.length >= 6) return text.replaceAll(password, REDACTED);
  const literal = password.replaceAll(/[^\w\s]/g, (char) => `\\${char}`);
  return text.replaceAll(new RegExp(`(?<![a-zA-Z\\d])${literal}(?![a-zA-Z\\d])`, 'g'), REDACTED);
}
