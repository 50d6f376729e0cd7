/**
 * Decides whether a link or a file has a secret. It searches every text of the
 * shared data, so it also covers kinds of input and fields of a setup that are added later.
 */
import { quoteArgument } from '../base/splitWords.ts';
import { PLACEHOLDER, REDACTED } from './redact.ts';
import { mapProgramCommands } from './secrets/programCommands.ts';
import { redactTyped, SECRET_KEY } from './typedPasswords.ts';

/** A value in a shell line, a string in a program or a value in YAML, but not a program's expression. */
const ASSIGNED_VALUE = String.raw`=[^\s"'=*]| ?[=:] ?["'][^\s"']|: (?!\*{3}|true|false)[^\s"',;(){}]{1,999}\r?$`;
/** The secrets that are not typed like a password of Redis. Every repetition is bounded. */
const OTHER_SECRETS: readonly RegExp[] = [
  new RegExp(String.raw`${SECRET_KEY}["']?(?:${ASSIGNED_VALUE})`, 'im'),
  // A variable in the list of a Kubernetes container.
  new RegExp(String.raw`name: \w{0,99}${SECRET_KEY}\s{1,99}value: `, 'i'),
  // A file for a password, and a command that reads one from the next typed line.
  /(?:^\/|> ?)\S{0,200}(?:passw(?:or)?d|secret|token|\.pgpass|\.netrc)[^\s/]{0,40}(?:$|[\s;])/i,
  /--askpass|\bread(?: -\w{1,9}){0,3} -\w{0,3}s|\bdocker login\b|\bhtpasswd\b/,
  /-----BEGIN [A-Z ]{0,20}PRIVATE KEY/,
  /(?:^|[\s/>"'])[\w-]{0,40}\.env(?:\.[\w-]{1,20})?(?:$|[\s"';])/,
  /(?:\b|set)user [^\n]{0,500}#[0-9a-f]{64}/i,
  /rename-command \S{1,40} ["']?\w/i,
];

const PLACEHOLDERS = new RegExp(String.raw`(?<![\w$])(["']?)${PLACEHOLDER}\1(?!\w)`, 'g');
/** Matches the user of a login whose password is a placeholder. */
const USER_OF_AUTH = /(?<=\bauth2? |:\/\/)[^\s:]{1,200}[ :](?=\*{3})/gi;

/** @param data a run, an experiment or any other plain data that is about to be shared */
export function containsSecret(data: unknown): boolean {
  if (typeof data === 'string') return isSecretText(data) || sendsSecret(data);
  if (typeof data !== 'object' || data === null) return false;
  return Object.values(data).some(containsSecret) || linesOf(data).some(isSecretText);
}

function sendsSecret(source: string): boolean {
  const commands: unknown[] = [];
  mapProgramCommands(source, (argv) => (commands.push({ argv }), argv));
  return containsSecret(commands);
}

/** Joins the fields that reveal a secret only together: a command's words, or a directive and its value. */
function linesOf(data: object): readonly string[] {
  if (Array.isArray(data)) return [];
  const { argv, name, value } = data as Readonly<Record<string, unknown>>;
  if (Array.isArray(argv)) return [argv.map((word) => quoteArgument(String(word))).join(' ')];
  return [[name, value], ...Object.entries(data)].flatMap(([key, text]) =>
    typeof key === 'string' && typeof text === 'string' ? `${key} ${text}` : [],
  );
}

function isSecretText(given: string): boolean {
  const text = given.replaceAll(PLACEHOLDERS, REDACTED).replaceAll(USER_OF_AUTH, '');
  return redactTyped(text) !== text || OTHER_SECRETS.some((pattern) => pattern.test(text));
}
