/** Normalizes a reply for comparison, by removing what depends on time or chance. */
import type { Argv } from '../Family.ts';
import { plainReply } from '../replies.ts';
import { lineText, readLines } from './Table.ts';

/**
 * @param areRanked whether epochs are compared by rank, because a random number of them were used
 */
export function replyText([, subcommand = '']: Argv, reply: string, areRanked: boolean): string {
  const plain = plainReply(reply);
  const name = subcommand.toLowerCase();
  if (name === 'replicas' && Array.isArray(plain))
    return readLines(plain.join('\n'))
      .map((line) => lineText(areRanked ? { ...line, epoch: '' } : line))
      .toSorted()
      .join('\n');
  if (name === 'bumpepoch' && areRanked) return reply.replace(/\d+\r\n$/, '');
  // The arrival and expiry of failure reports depend on chance.
  if (name === 'count-failure-reports' && typeof plain === 'number') return 'a number';
  return reply;
}
