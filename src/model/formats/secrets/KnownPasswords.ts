/** Collects the passwords of a run, and hides them in free text such as a log or an error message. */
import { decodeUtf8Lossily } from '../../base/utf8.ts';
import { REDACTED } from '../redact.ts';
import { escapedSpellings } from './escapedSpellings.ts';
import { mapPasswords } from './mapPasswords.ts';
import { PasswordPositions } from './PasswordPositions.ts';
import { mapUrlPasswords } from './programPasswords.ts';
import { isDistinctive, Secrets } from './Secrets.ts';

export interface KnownPasswords {
  /** The passwords that no text contains by chance. They are hidden everywhere. */
  readonly distinctive: readonly string[];
  /** The short passwords, and those that are also words or names. They are hidden only by their position. */
  readonly ordinary: readonly string[];
}

/** Matches what precedes a password in `AUTH x`, `password=x` or `{ name: 'auth', args: ['x'] }`. */
const BEFORE_PASSWORD = String.raw`(?:(?<!no)auth|pass(?:word)?)(?:[ =:] ?|\b[^]{0,60}["']>?)`;

/**
 * @param data a run, or any other plain data
 * @param vocabulary the sentences of which the output consists
 */
export function findPasswords(data: unknown, vocabulary = ''): KnownPasswords {
  const passwords = new Set<string>();
  const names = new Set([vocabulary]);
  const take = (password: string): string => (passwords.add(password), '');
  const positions = new PasswordPositions((text, role) => {
    if (role === 'name') names.add(mapUrlPasswords(text, take));
    else if (role === 'data') mapUrlPasswords(text, take);
    else if (role !== 'mention' || (/\d/.test(text) && isDistinctive(text))) take(text);
    return text;
  });
  mapPasswords(data, positions);
  passwords.delete('');
  const mask = maskerOf([...passwords].filter(isDistinctive));
  const isWord = (password: string): boolean => /^[a-z-]+$/i.test(password);
  const words = [...passwords].some(isWord) ? [...names].join('\n').toLowerCase() : '';
  const isOrdinary = (password: string): boolean =>
    !isDistinctive(password) ||
    mask(password) === password ||
    (isWord(password) && words.includes(password.toLowerCase()));
  return {
    distinctive: [...passwords].filter((password) => !isOrdinary(password)),
    ordinary: [...passwords].filter(isOrdinary),
  };
}

/** Returns a function that replaces these passwords with `***`. */
export function passwordHider(
  { distinctive, ordinary }: KnownPasswords,
  vocabulary = '',
): (text: string) => string {
  const mask = maskerOf(distinctive, vocabulary);
  const any = anyOf(ordinary.flatMap(escapedSpellings));
  const byPosition = new RegExp(String.raw`(?=${any})(?<=${BEFORE_PASSWORD})${any}(?!\w)`, 'gi');
  return (text) => mask(text).replaceAll(byPosition, REDACTED);
}

/** Returns a pattern that matches the longest possible one of these texts. */
export function anyOf(texts: readonly string[]): string {
  const literals = texts.toSorted((a, b) => b.length - a.length).map((text) => RegExp.escape(text));
  return `(?:${literals.join('|') || '(?!)'})`;
}

function maskerOf(passwords: readonly string[], vocabulary = ''): (text: string) => string {
  const secrets = new Secrets();
  const texts = passwords.flatMap((password) => [password, decodeUtf8Lossily(password, false)]);
  // `inspect` prints each line of a long string separately.
  const lines = texts.flatMap((text) => text.split(/(?<=\n)/));
  for (const text of new Set([...texts, ...lines]))
    for (const spelling of escapedSpellings(text)) secrets.add(spelling);
  return secrets.masker(vocabulary);
}
