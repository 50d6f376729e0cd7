/** A Redis command for a node: `A> GET user:1`, or `A> -c SET user:1 x` to follow redirections. */
import { asBytes, straightenQuotes } from '../typedText.ts';

export interface CommandLine {
  /** The nodes before the prompt. */
  readonly target: string;
  readonly follow: boolean;
  readonly command: string;
}

const COMMAND_LINE = /^((?:[^\s>＞,]+, )*[^\s>＞]+)\s?[>＞]\s*(-c\s+)?(\S.*)$/s;
/** Other backslashes stay as they are, unlike in redis-cli: stored scripts rely on that. */
const ARGUMENT = /"((?:[^"\\]|\\.)*)"(?=\s|$)|'([^']*)'(?=\s|$)|"[^"]*"|\S+/gs;
/** Commands after which `#` cannot be a key or a value, and so begins a comment. */
const BEFORE_COMMENT =
  /^(?:cluster|debug|failover|replicaof|slaveof|sentinel|shutdown|b?g?save|bgrewriteaof|flush(?:all|db)|client|redis-cli|(?:config )?set \S+ \S+|(?:get|incr) \S+)(?: |$)/i;

/** Commands whose last argument cannot end in punctuation, which is then left over from a list. */
const WITHOUT_DATA =
  /^(?:cluster (?!keyslot)|debug sleep|sentinel failover|failover|replicaof|slaveof|shutdown|bg|save|flush)/i;

/** Null = the text is not a command. */
export function splitCommandLine(text: string): CommandLine | null {
  const [, target, follow, command = ''] = COMMAND_LINE.exec(text.trim()) ?? [];
  return target === undefined ? null : { target, follow: follow !== undefined, command };
}

export function commandArguments(command: string): readonly string[] {
  const found = [...straightenQuotes(command).matchAll(ARGUMENT)];
  const typed = found.map(([all]) => (/\s/.test(all) ? '_' : all));
  const comment = typed.findIndex(
    (one, at) => one === '#' && BEFORE_COMMENT.test(typed.slice(0, at).join(' ')),
  );
  return found
    .slice(0, comment < 0 ? undefined : comment)
    .map(
      ([all, double, single]) =>
        double?.replaceAll('\\"', '"') ?? single ?? all.replaceAll('"', ''),
    )
    .map((one, at, { length }) =>
      at === length - 1 && WITHOUT_DATA.test(command) ? one.replace(/(?<=\w)[,;.]+$/, '') : one,
    )
    .map(asBytes);
}

/** An argument as it must be typed for `commandArguments`. */
export function quoteCommandArgument(argument: string): string {
  return /^[^\s"'#]\S*$/.test(argument) && !argument.includes('"')
    ? argument
    : `"${argument.replaceAll('"', '\\"')}"`;
}
