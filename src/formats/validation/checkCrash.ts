/** Validates a `process.crash` input in a shared run. */
import type { ProcessCrashInput } from '../../protocol/WorldInput.ts';
import type { Checker } from './Checker.ts';
import { COMMAND_BYTES_MAX, ERROR_CHARS_MAX } from '../../protocol/limits.ts';

/**
 * The lowest valid process number. Redis nodes have numbers from 0 up. Negative numbers are
 * reserved for the simulated clients and for connections from real clients outside the simulation.
 */
const FIRST_PROCESS = -3;
const WORDS_MAX = 16;

export function checkCrash(
  check: Checker,
  given: Readonly<Record<string, unknown>>,
  nodeCount: number,
): ProcessCrashInput {
  return {
    type: 'process.crash',
    process: check.whole(given['process'], 'process', FIRST_PROCESS, nodeCount - 1),
    events: check.whole(given['events'], 'events', 0, Number.MAX_SAFE_INTEGER),
    error: check.text(given['error'], 'error', ERROR_CHARS_MAX),
    words: check
      .list(given['words'], 'words', 0, WORDS_MAX)
      .map((word) => check.bytes(word, 'words', COMMAND_BYTES_MAX)),
  };
}
