import { quoteArgument } from '../../../base/splitWords.ts';
import { decodeUtf8 } from '../../../base/utf8.ts';
import type { World } from '../../kernel/World.ts';
import { keyText } from '../../keyspace/workloadKeys.ts';
import { IDENTITY, valueOf } from '../../keyspace/workloadValues.ts';

/** The command of a write in the write log, or an empty string if it is no longer kept. */
export function commandOf({ ledger: { log, typed } }: World, serial: number): string {
  const content = typed.find((one) => one.serial === serial)?.argv ?? log.contentOf(serial) ?? [];
  if (typeof content !== 'number')
    return content.map((word) => quoteArgument(decodeUtf8(word))).join(' ');
  // The log does not have the length of a workload's value, so only its start is shown.
  return `SET ${keyText(log.key(serial))} ${valueOf(content, IDENTITY)}…`;
}
