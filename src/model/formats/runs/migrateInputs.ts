import { isRecord } from '../../base/isRecord.ts';
import type { Solution } from '../lessons/Challenge.ts';
import { ENGINE_11 } from '../../protocol/RunSetup.ts';
import { withLabVersion } from '../../protocol/labVersion.ts';
import { readRedisPrompt, readShellPrompt } from '../../protocol/terminal/copiedPrompts.ts';
import type { TimedInput } from '../../protocol/WorldInput.ts';

/** Earlier engines ran a pasted line whichever server or machine its prompt named, and needed no `REWRITES`. */
const STRICTER_LAB_SINCE = 9;

/** Earlier engines answered BGSAVE CANCEL with a syntax error, as a further argument still does. */
const BGSAVE_CANCEL_SINCE = 10;

/** Each rewrite keeps the effect of a line that relied on a difference from real machines. */
const REWRITES: readonly (readonly [RegExp, string])[] = [
  // Every stock file had the lines `supervised no` and `# slaveof`.
  [/(\bsed\b.*?\bs[^\w\s])\^?supervised no\b/, '$1^[# ]*supervised [a-z]*'],
  [/(\bsed\b.*?\bs[^\w\s]\^?#[ *]*)slaveof\b/, '$1[a-z]*of'],
  // `sed -i` followed the links of the Red Hat package.
  [/\bsed (?=-i.* \/etc\/redis\/(?:redis|sentinel)\.conf)/, 'sed --follow-symlinks '],
  // install_server.sh ran under systemd.
  [/^(\$ |)(?=.*install_server\.sh)/, '$1export SKIP_SYSTEMD_CHECK=1; '],
];
/** A longer line is not a tutorial's, and would make the patterns slow. */
const REWRITTEN_CHARS_MAX = 1_000;

/** Rewrites an earlier engine's inputs so that they have the same effect, and a lab keeps its mark. */
export function migrateInputs(
  inputs: readonly TimedInput[],
  engineVersion: number,
): readonly TimedInput[] {
  if (engineVersion >= BGSAVE_CANCEL_SINCE) return inputs;
  const migrated = inputs.map((timed) => {
    const { input } = timed;
    if (input.type === 'console.command' && isBgsaveCancel(input.argv))
      return { ...timed, input: { ...input, argv: [...input.argv, ''] } };
    if (engineVersion >= STRICTER_LAB_SINCE) return timed;
    if (input.type !== 'terminal.type' || typeof input.text !== 'string') return timed;
    return {
      ...timed,
      input: { ...input, text: input.text.replaceAll(/[^\r\n]+/g, migrateLine) },
    };
  });
  return migrated.every((timed, at) => timed === inputs[at]) ? inputs : migrated;
}

/** A solution from the browser's storage has not been validated, and may be malformed. */
export function migrateSolution(solution: Solution, engineVersion: number): Solution {
  if (!('inputs' in solution) || !Array.isArray(solution.inputs)) return solution;
  const isWellFormed = solution.inputs.every((one) => isRecord(one) && isRecord(one['input']));
  if (!isWellFormed) return solution;
  const migrated = { ...solution, inputs: migrateInputs(solution.inputs, engineVersion) };
  const usesTerminal = migrated.inputs.some(({ input }) => input.type === 'terminal.type');
  if (usesTerminal) return withLabVersion(migrated, engineVersion);
  const isOlder = engineVersion <= ENGINE_11 && migrated.inputs.length > 0;
  return isOlder ? { ...migrated, engine11Rules: true } : migrated;
}

function isBgsaveCancel(argv: unknown): boolean {
  return Array.isArray(argv) && argv.length === 2 && /^bgsave cancel$/i.test(argv.join(' '));
}

function migrateLine(typed: string): string {
  const line = withBarePrompt(typed);
  if (line.length > REWRITTEN_CHARS_MAX) return line;
  return REWRITES.reduce((text, [pattern, instead]) => text.replace(pattern, instead), line);
}

function withBarePrompt(line: string): string {
  const plain = line.replaceAll(/[\u00A0\u202F]/g, ' ');
  const redis = readRedisPrompt(plain);
  if (redis?.label) return `> ${redis.command}`;
  const shell = readShellPrompt(plain);
  return shell?.host ? `$ ${shell.command}` : line;
}
