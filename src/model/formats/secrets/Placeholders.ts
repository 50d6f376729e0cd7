/**
 * Replaces the passwords of a recorded run so that it still replays. Equal passwords get the same
 * placeholder, so every login succeeds or fails as it did before. A placeholder has the length of
 * its password, because the size of a command affects its time and its packets.
 */
import { sha256 } from '../../base/sha256.ts';
import { decodeUtf8Lossily, toBytes } from '../../base/utf8.ts';
import { PLACEHOLDER } from '../redact.ts';
import { escapedSpellings } from './escapedSpellings.ts';
import { anyOf, type KnownPasswords } from './KnownPasswords.ts';
import { mapPasswords } from './mapPasswords.ts';
import { PasswordPositions, type TextRole } from './PasswordPositions.ts';
import { mapUrlPasswords } from './programPasswords.ts';

/** A placeholder is a number in this base, padded with `x`, which is not one of its digits. */
const BASE = 33;
/** The length for a password of which only the hash is known. */
const USUAL_LENGTH = 12;
const IS_PLACEHOLDER = new RegExp(`^${PLACEHOLDER}$`);

export class Placeholders {
  /** Whether a password was also part of a key, a value or a script. The run may then differ. */
  hasChangedData = false;
  readonly #positions = new PasswordPositions((text, role) => this.#replace(text, role));
  /** The key is the SHA-256 hash, which is all that some ACL rules give. */
  readonly #byHash = new Map<string, string>();
  readonly #countByLength = new Map<number, number>();
  readonly #anywhere: RegExp;

  /** @param kept the passwords that stay as they are, as the placeholders of an earlier export do */
  constructor({ distinctive, ordinary }: KnownPasswords, kept: readonly string[] = []) {
    const all = [...distinctive, ...ordinary];
    for (const password of [...kept, ...all.filter((one) => IS_PLACEHOLDER.test(one))])
      this.#byHash.set(sha256(password), password);
    for (const password of all) this.#ofPassword(password);
    const replaced = distinctive.filter((password) => this.#ofPassword(password) !== password);
    this.#anywhere = new RegExp(anyOf(replaced.flatMap(spellingsOf)), 'g');
  }

  /** @param data a run, or any other plain data */
  inData<Data>(data: Data): Data {
    return mapPasswords(data, this.#positions);
  }

  /** Call `inData` first, so that renamed commands are recognized. */
  inCommand(argv: readonly string[]): readonly string[] {
    return this.#positions.inCommand(argv);
  }

  #replace(text: string, role: TextRole): string {
    if (role === 'hash') return sha256(this.#ofHash(text, USUAL_LENGTH));
    if (role === 'mention') return this.#byHash.get(sha256(text)) ?? text;
    if (role === 'command') return this.#ofPassword(text);
    // Two rules can find one password, so it may have been replaced already.
    const replace = (password: string): string =>
      this.#isPlaceholder(password)
        ? password
        : (this.#byHash.get(sha256(toBytes(password))) ?? this.#ofPassword(password));
    if (role === 'password') return text && replace(text);
    const replaced = mapUrlPasswords(text, replace).replaceAll(this.#anywhere, replace);
    this.hasChangedData ||= replaced !== text;
    return replaced;
  }

  #isPlaceholder(text: string): boolean {
    return !this.#byHash.has(sha256(text)) && [...this.#byHash.values()].includes(text);
  }

  #ofPassword(password: string): string {
    return password && this.#ofHash(sha256(password), password.length);
  }

  #ofHash(hash: string, length: number): string {
    const known = this.#byHash.get(hash);
    if (known !== undefined) return known;
    const count = (this.#countByLength.get(length) ?? 0) + 1;
    const digits = count.toString(BASE);
    // Only a search for a very short password uses up the numbers, and its later guesses are wrong.
    const placeholder = digits.length > length ? 'z'.repeat(length) : digits.padStart(length, 'x');
    this.#countByLength.set(length, count);
    const isKept = this.#byHash.get(sha256(placeholder)) === placeholder;
    if (isKept && digits.length <= length) return this.#ofHash(hash, length);
    this.#byHash.set(hash, placeholder);
    return placeholder;
  }
}

/** A password inside a value may be escaped for a URL, for JSON or for JavaScript. */
function spellingsOf(password: string): readonly string[] {
  const text = decodeUtf8Lossily(password, false);
  return [encodeURIComponent(text), text, ...escapedSpellings(password)];
}
