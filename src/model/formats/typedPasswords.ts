/**
 * Finds passwords in what the user has typed or saved. Unlike the settings that `redact.ts` reads, a
 * shell line can hold a directive anywhere, for example inside a quoted argument of echo or sed.
 */
import { isTerminalInput } from '../protocol/terminal/TerminalInput.ts';
import type { TimedInput } from '../protocol/WorldInput.ts';
import { REDACTED } from './redact.ts';
import { mapTexts } from './secrets/mapTexts.ts';
import { PASSWORD_FIELD, PASSWORD_KEY } from './setup/secretDirectives.ts';

/** Also matches the keys and credentials of other programs, and a suffix as in `PASSWORD_2`. */
export const SECRET_KEY = String.raw`(?:${PASSWORD_KEY}|\bpw|(?<!old)pwd|secret|credentials?|(?:api|access|private|secret)[_-]?key)(?:_\w{1,40})?`;

/** What separates two items of a YAML list, such as a Compose file's `command`. */
const YAML_GAP = String.raw`["'], {1,40}|["']?\r?\n {1,40}- `;
/** Every repetition before a password is bounded, so that the search takes linear time. */
const GAP = String.raw`(?:["']?(?:[ \t]|\\\n){1,40}|${YAML_GAP})`;
const WORD = String.raw`\S{0,200}[^\s|;&]`;
const SAME_COMMAND = String.raw`(?:[^\n|;]|\\\n){0,500}`;
const BEFORE_WORD = [
  String.raw`(?<!\b(?:get|grep(?: -\w{1,9})?) ["'^]{0,2})(?:requirepass|(?:master|primary)auth|-pass)${GAP}`,
  String.raw`(?:sentinel${GAP}auth-pass|(?<![^\s"'>])auth2?)${GAP}(?:${WORD}${GAP})?`,
  String.raw`(?:cli|benchmark)\b${SAME_COMMAND}\s-a${GAP}`,
  String.raw`${SECRET_KEY}=`,
  String.raw`(?:_auth|pass|passwd|password|_pwd?):[ \t]{1,40}`,
  String.raw`(?:\s--[\w-]{0,30}|\b(?:ENV|setenv) \w{0,99})${SECRET_KEY}${GAP}(?!-)`,
  String.raw`(?:\slogin|sshpass|\bmongo\w{0,7})(?:\s${SAME_COMMAND})?\s-p(?:${GAP}|=)`,
  String.raw`(?:curl|wget)\b${SAME_COMMAND}\s(?:-u|--user)${GAP}(?=\S{0,200}:)`,
  String.raw`authorization:[ \t]{0,9}(?:basic|bearer|token) `,
  String.raw`(?:\b|set)user\s${SAME_COMMAND}[\s"'\\]>`,
  String.raw`\b(?:h?m?set(?:nx)?|xadd)\s${SAME_COMMAND}${PASSWORD_FIELD}${GAP}`,
].join('|');
/** A quoted or bare word. A bare one ends before a closing quote, a semicolon or printf's `\n`. */
export const VALUE = String.raw`"(?:\\.|[^"\\\n]){1,999}"|'[^'\n]{1,999}'|(?![|;&<>"'])(?:(?!\\n|["']?;?(?:\s|$))\S)+`;
const IN_URI = String.raw`(?<=(?:redis|valkey)s?://(?:[^\s:@]{0,200}:)?|://[^\s:@/]{0,200}:)[^\s:@]\S{0,999}(?=@)`;
/** These programs take the password directly after `-p`. */
const ATTACHED = String.raw`(?<=\s-p)(?<=(?:\slogin|sshpass|\bmysql\w{0,5}|\bmariadb)\b${SAME_COMMAND})(?:${VALUE})`;
/** What `echo` passes to a program that reads a password. */
const PIPED = String.raw`(?<=\b(?:echo|printf)(?: -n)? )(?:${VALUE})(?= ?\|[^\n|;]{0,200}(?:passw|sudo -S|secret create))`;
export const TYPED_PASSWORD = new RegExp(
  String.raw`(?<=[\s=>])(?=\S)(?<=${BEFORE_WORD})(?<!sentinel auth-pass )(?:${VALUE})|${IN_URI}|${ATTACHED}|${PIPED}`,
  'gi',
);

export function redactTyped(text: string): string {
  return text.replaceAll(TYPED_PASSWORD, REDACTED);
}

/** Masks the passwords in the inputs of the terminals and the editor, and the variables that hold them. */
export function redactTerminalInputs(inputs: readonly TimedInput[]): readonly TimedInput[] {
  const variables = new Set<string>();
  const masked = mapTerminalTexts(inputs, (text) =>
    text.replaceAll(TYPED_PASSWORD, (password) => {
      for (const [, name = ''] of password.matchAll(/\$\{?(\w+)/g)) variables.add(name);
      return REDACTED;
    }),
  );
  const assigned = new RegExp(String.raw`(?<=\b(?:${[...variables].join('|')})=)(?:${VALUE})`, 'g');
  return variables.size === 0
    ? masked
    : mapTerminalTexts(masked, (text) => text.replaceAll(assigned, REDACTED));
}

function mapTerminalTexts(
  inputs: readonly TimedInput[],
  change: (text: string) => string,
): readonly TimedInput[] {
  return inputs.map((timed) =>
    isTerminalInput(timed.input)
      ? mapTexts(timed, (text, key) => (key === 'text' ? change(text) : text))
      : timed,
  );
}
