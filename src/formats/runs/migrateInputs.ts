import { isRecord } from '../../base/isRecord.ts';
import type { Solution } from '../lessons/Challenge.ts';
import { readRedisPrompt, readShellPrompt } from '../../protocol/terminal/copiedPrompts.ts';
import type { TimedInput } from '../../protocol/WorldInput.ts';

/** Earlier engines ran a pasted line whichever server or machine its prompt named. */
const CHECKS_PROMPTS_SINCE = 9;

/** Rewrites an earlier engine's inputs so that they have the same effect, and a lab keeps its mark. */
export function migrateInputs(
  inputs: readonly TimedInput[],
  engineVersion: number,
): readonly TimedInput[] {
  if (engineVersion >= CHECKS_PROMPTS_SINCE) return inputs;
  return inputs.map((timed) => {
    const { input } = timed;
    if (input.type !== 'terminal.type' || typeof input.text !== 'string') return timed;
    return {
      ...timed,
      input: { ...input, text: input.text.replaceAll(/[^\r\n]+/g, withBarePrompt) },
    };
  });
}

/** A solution from the browser's storage has not been validated, and may be malformed. */
export function migrateSolution(solution: Solution, engineVersion: number): Solution {
  if (!('inputs' in solution) || !Array.isArray(solution.inputs)) return solution;
  const isWellFormed = solution.inputs.every((one) => isRecord(one) && isRecord(one['input']));
  return isWellFormed
    ? { ...solution, inputs: migrateInputs(solution.inputs, engineVersion) }
    : solution;
}

function withBarePrompt(line: string): string {
  const plain = line.replaceAll(/[\u00A0\u202F]/g, ' ');
  const redis = readRedisPrompt(plain);
  if (redis?.label) return `> ${redis.command}`;
  const shell = readShellPrompt(plain);
  return shell?.host ? `$ ${shell.command}` : line;
}
