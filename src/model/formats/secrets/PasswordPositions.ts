/** Knows where settings, commands and programs have their passwords. */
import { quoteArgument, splitWords } from '../../base/splitWords.ts';
import type { Directives } from '../../protocol/Directives.ts';
import { redact } from '../redact.ts';
import { holdsPassword, PASSWORD_FIELD } from '../setup/secretDirectives.ts';
import { mapProgramCommands } from './programCommands.ts';
import { mapProgramPasswords } from './programPasswords.ts';

/**
 * A `hash` is the SHA-256 of a password in an ACL rule, and a `command` is the new name of a renamed
 * command, in lower case. A `name` is a setting or a key, and `data` is any other text. A `mention`
 * is a word of a sentence that may be a password, such as the one after "AUTH".
 */
export type TextRole = 'password' | 'hash' | 'command' | 'mention' | 'name' | 'data';

type Words = readonly string[];

const HASH = /^[\da-f]{64}$/;
/** The ACL rules that add or remove a hash, and the equivalent rules for a password. */
const PASSWORD_RULES: Readonly<Record<string, string>> = { '#': '>', '!': '<' };
const SENTINEL_RENAME = 'sentinel rename-command';
/** A Sentinel may be told to send one of these real commands in place of another. */
const SENTINEL_COMMAND = /^(?:config|replicaof|slaveof)$/i;
const STORES_VALUE = /^(?:h?m?set(?:nx)?|xadd)$/;
const FIELD_NAME = new RegExp(`${PASSWORD_FIELD}$`, 'i');

/** Each method returns a copy in which `change` has replaced every text. */
export class PasswordPositions {
  readonly change: (text: string, role: TextRole) => string;
  /** The original names of the renamed commands that have been seen, by their new names. */
  readonly #renamed = new Map<string, string>();

  constructor(change: (text: string, role: TextRole) => string) {
    this.change = change;
  }

  /** Call `inConfig` first, so that renamed commands are recognized. */
  inCommand([given = '', ...args]: Words): Words {
    const original = this.#renamed.get(given.toLowerCase());
    const name = original ?? given.toLowerCase();
    const first = original ? this.#inNewName(given) : this.change(given, 'name');
    return [first, ...this.#inArguments(name, args)];
  }

  inProgram(source: string): string {
    const code = mapProgramCommands(source, (argv) => this.inCommand(argv));
    return this.change(
      mapProgramPasswords(code, (password) => this.change(password, 'password')),
      'data',
    );
  }

  #inArguments(name: string, args: Words): Words {
    const after = (count: number, change: (rest: Words) => Words): Words => [
      ...args.slice(0, count).map((word) => this.change(word, 'name')),
      ...(args.length > count ? change(args.slice(count)) : []),
    ];
    if (name === 'auth') return this.#inLogin(args);
    if (name === 'hello' || name === 'migrate') return this.#inAuthOption(name, args);
    switch (/^(?:acl|config|sentinel|command)$/.test(name) && `${name} ${args[0]}`.toLowerCase()) {
      case 'acl setuser':
        return after(2, (rules) => rules.map((rule) => this.#inRule(rule)));
      case 'config set':
        return after(1, (pairs) => this.#inPairs(pairs));
      case 'sentinel set':
      case 'sentinel config':
        return after(2, (pairs) => this.#inPairs(pairs));
      case 'acl dryrun':
        return after(2, (argv) => this.inCommand(argv));
      case 'command getkeys':
      case 'command getkeysandflags':
        return after(1, (argv) => this.inCommand(argv));
      default:
        return args.map((word, at) =>
          at > 0 && STORES_VALUE.test(name)
            ? this.#inValue(args[at - 1] as string, word)
            : this.change(word, at === 0 ? 'name' : 'data'),
        );
    }
  }

  /** @param field the word before the value. A value may also be JSON that has a password. */
  #inValue(field: string, value: string): string {
    if (FIELD_NAME.test(field.slice(-12))) return this.change(value, 'password');
    const replaced = mapProgramPasswords(value, (password) => this.change(password, 'password'));
    return this.change(replaced, 'data');
  }

  /** @param login a password, or a user and a password */
  #inLogin(login: Words): Words {
    return login.map((word, at) =>
      this.change(word, at === 0 && login.length === 2 ? 'data' : 'password'),
    );
  }

  #inAuthOption(name: 'hello' | 'migrate', args: Words): Words {
    // The keys of MIGRATE are its third argument and those after KEYS, and may be named AUTH too.
    const at = args.findIndex(
      (word, index) => /^(?:auth2?|keys)$/i.test(word) && (name === 'hello' || index > 2),
    );
    const count = name === 'hello' || args[at]?.endsWith('2') ? 2 : 1;
    const asData = (word: string): string => this.change(word, 'data');
    if (!/^auth/i.test(args[at] ?? '')) return args.map(asData);
    return [
      ...args.slice(0, at + 1).map(asData),
      ...this.#inLogin(args.slice(at + 1, at + 1 + count)),
      ...args.slice(at + 1 + count).map(asData),
    ];
  }

  /** @param words the names and values of settings */
  #inPairs(words: Words): Words {
    const changed: string[] = [];
    while (changed.length < words.length) {
      const at = changed.length;
      const name = words[at] as string;
      const isRename = /^rename-command$/i.test(name);
      changed.push(...words.slice(at, at + (isRename ? 2 : 1)));
      // A last word without a partner is the remainder of a value that was not quoted.
      const end = words.length - changed.length === 2 ? words.length : changed.length + 1;
      for (const value of words.slice(changed.length, end))
        changed.push(this.inArgument(isRename ? SENTINEL_RENAME : name, value));
    }
    return changed;
  }

  inConfig(config: Directives): Directives {
    return Object.fromEntries(
      Object.entries(config).map(([name, value]) => [
        this.change(name, 'name'),
        /^(?:user|rename-command) /.test(name)
          ? mapWords(value, (words) => words.map((word) => this.inArgument(name, word)))
          : this.inArgument(name, value),
      ]),
    );
  }

  /** @param line the options of redis-server, such as `--requirepass x` */
  inOptions(line: string): string {
    return mapWords(line, (words) => this.#inOptions(words));
  }

  #inOptions(words: Words): Words {
    return words.flatMap((word, at) => {
      if (!word.startsWith('--')) return [];
      const end = words.findIndex((next, index) => index > at && next.startsWith('--'));
      const args = words.slice(at + 1, end < 0 ? words.length : end);
      const value = this.inArgument(word.slice(2), args.join(' '));
      return value === args.join(' ') ? [word, ...args] : [word, value];
    });
  }

  /** @param name the directive's name, as in a setup */
  inArgument(name: string, word: string): string {
    if (word === '' || word === '""') return word;
    if (!holdsPassword(name)) return this.change(word, 'name');
    if (name.startsWith('user ')) return this.#inRule(word);
    if (name.startsWith('rename-command '))
      this.#renamed.set(word.toLowerCase(), name.slice(name.indexOf(' ') + 1).toLowerCase());
    else if (!name.startsWith(SENTINEL_RENAME)) return this.change(word, 'password');
    return this.#inNewName(word);
  }

  #inNewName(command: string): string {
    return SENTINEL_COMMAND.test(command) ? command : this.change(command.toLowerCase(), 'command');
  }

  #inRule(rule: string): string {
    const sign = rule.charAt(0);
    const secret = rule.slice(1);
    if (Object.hasOwn(PASSWORD_RULES, sign) && HASH.test(secret)) {
      const changed = this.change(secret, 'hash');
      return (HASH.test(changed) ? sign : PASSWORD_RULES[sign]) + changed;
    }
    if (/^[<>#!]/.test(rule)) return sign + this.change(secret, 'password');
    const line = `user name ${rule}`;
    const lacksSign = /^[a-z\d]/i.test(rule) && redact(line) !== line;
    return this.change(rule, lacksSign ? 'password' : 'name');
  }
}

function mapWords(line: string, change: (words: Words) => Words): string {
  const words = splitWords(line) ?? line.split(' ');
  const changed = change(words);
  return changed.every((word, at) => word === words[at])
    ? line
    : changed.map(quoteArgument).join(' ');
}
