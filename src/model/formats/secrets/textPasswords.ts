/**
 * Finds the passwords in a shell line, a file or a fault line, exactly enough that the text still works
 * after they are replaced. Every repetition before a password is bounded, so the time is linear.
 */
import { splitWords } from '../../base/splitWords.ts';
import { decodeUtf8Lossily, toBytes } from '../../base/utf8.ts';
import { SECRET_KEY, TYPED_PASSWORD, VALUE } from '../typedPasswords.ts';
import { isDistinctive } from './Secrets.ts';

interface Found {
  readonly at: number;
  readonly text: string;
}

/** Matches a line after which the user types a password. */
export const PROMPT = String.raw`(?:--askpass|\bread(?: -\w{1,9}){0,3} -\w{0,3}s)[^\n]{0,200}`;
/** Matches the path of a file that holds only a password. */
export const PASSWORD_FILE = String.raw`\S{0,200}(?:passw(?:or)?d|secret|token)[^\s/]{0,40}`;
const ACL_USER = String.raw`(?:\b|set)user [^\n]{0,500}`;
const QUOTED = String.raw`"(?:\\.|[^"\\\n]){1,999}"|'[^'\n]{1,999}'`;
const YAML_VALUE = String.raw`${QUOTED}|(?!["'])(?:(?!, | #|; | \})[^\r\n()]){1,999}(?<! )(?![^\r\n,; ])`;

/** In each pattern, the first group precedes the password. */
const RULES: readonly RegExp[] = [
  String.raw`(${SECRET_KEY}["']?: {1,40})(?:${YAML_VALUE})`,
  String.raw`(${SECRET_KEY}["']? ?[=:] ?)(?:${QUOTED})`,
  String.raw`(name: \w{0,99}${SECRET_KEY}\s{1,99}value: )(?:${YAML_VALUE})`,
  String.raw`(\$\{\w{0,99}${SECRET_KEY}:?-)[^}\n]{1,999}`,
  String.raw`(["']-a["'], ?)(?:${QUOTED})`,
  String.raw`(\b(?:echo|printf)(?: -n)? )(?:${VALUE})(?= ?> ?${PASSWORD_FILE})`,
  String.raw`(${PROMPT}\n)[^\n]{1,999}`,
  String.raw`(rename-command \S{1,40} )(?:${VALUE})`,
  String.raw`([#!])[\da-f]{64}(?<=${ACL_USER})`,
  String.raw`((["'])[<>])(?<=${ACL_USER})[^\n]{1,999}?(?=\2)`,
  String.raw`(PRIVATE KEY-----\s{1,99})[\w+/=\s]{1,9999}[\w+/=]`,
].map((source) => new RegExp(source, 'gi'));

/** Matches a switch, an option, a variable, a pattern, a redirection, and the example in redis.conf. */
const NO_PASSWORD =
  /^["']?(?:(?:yes|no|true|false|null|foobared|\W*)["']?$|--[a-z]|\{\{|\d[<>])|^"?\$/i;

/** Returns the names of the variables that a text uses as passwords. */
export function findPasswordVariables(text: string): readonly string[] {
  if (!text.includes('$')) return [];
  return findCandidates(text, []).flatMap((one) => /^"?\$\$?\{?(\w+)/.exec(one.text)?.[1] ?? []);
}

/**
 * @param variables the variables whose assigned values are passwords too
 * @param change receives each password as bytes, without its quotes and escapes
 */
export function mapTextPasswords(
  text: string,
  variables: readonly string[],
  change: (password: string, isHash: boolean) => string,
): string {
  let result = '';
  let end = 0;
  for (const { at, text: word } of findCandidates(text, variables)) {
    const before = text.slice(Math.max(0, at - 8), at);
    if (at < end || NO_PASSWORD.test(word) || /_file["']?[=:] ?$/i.test(before)) continue;
    const quote = /^(["']).*\1$/.exec(word)?.[1] ?? '';
    const isInUrl = text[at + word.length] === '@';
    const bytes = toBytes(word);
    const password = quote ? (splitWords(bytes)?.[0] ?? bytes) : isInUrl ? unescaped(bytes) : bytes;
    const changed = change(password, /[#!]$/.test(before) && /^[\da-f]{64}$/.test(password));
    const written = changed === password ? word : quote + decodeUtf8Lossily(changed, false) + quote;
    result += text.slice(end, at) + written;
    end = at + word.length;
  }
  return result + text.slice(end);
}

function unescaped(login: string): string {
  return login.replaceAll(/%([\da-f]{2})/gi, (_, hex: string) =>
    String.fromCharCode(Number.parseInt(hex, 16)),
  );
}

/** The result is in the order of the text, and has the longest candidate at each position first. */
function findCandidates(text: string, variables: readonly string[]): readonly Found[] {
  const assigned = variables.map((name) => new RegExp(`(\\b${name}(?:=|: |:-))(?:${VALUE})`, 'g'));
  const others = [...RULES, ...assigned].flatMap((rule) =>
    Array.from(text.matchAll(rule), ({ index, 0: all, 1: before = '' }) => ({
      at: index + before.length,
      text: all.slice(before.length),
    })),
  );
  return [...findTyped(text), ...others]
    .map((one) => ({ at: one.at, text: trimmed(one, text) }))
    .toSorted((a, b) => a.at - b.at || b.text.length - a.text.length);
}

/** Leaves out the user of `AUTH user password`, unless replacing that name everywhere is harmless. */
function findTyped(text: string): readonly Found[] {
  // A match in a sed expression runs on into the replacement, so the search continues inside it.
  const pattern = new RegExp(TYPED_PASSWORD);
  const all: Found[] = [];
  for (let match = pattern.exec(text); match !== null; match = pattern.exec(text)) {
    const user = text.endsWith('://', match.index) ? match[0].indexOf(':') + 1 : 0;
    const at = match.index + user;
    const found = { at, text: trimmed({ at, text: match[0].slice(user) }, text) };
    pattern.lastIndex = found.at + Math.max(1, found.text.length);
    if (!/^(?:keys|setname)$/i.test(found.text) && !/^\d?[<>#]/.test(found.text)) all.push(found);
  }
  return all.filter(
    (one, index) => all[index + 1]?.at !== one.at + one.text.length + 1 || isDistinctive(one.text),
  );
}

/** Removes the punctuation of the surrounding list, command or sed expression from a bare word. */
function trimmed({ at, text: word }: Found, text: string): string {
  if (/^["']/.test(word)) return word;
  const delimiter = /\bsed [^\n]*[ "';]s([/|#])[^\n]*$/.exec(text.slice(Math.max(0, at - 200), at));
  const inside = delimiter?.[1] === undefined ? word : (word.split(delimiter[1])[0] as string);
  return inside.replace(/[,"'\])}]{1,9}$/, '');
}
