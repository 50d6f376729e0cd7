/** The title of a row that shows the writes to some shards. */
import { joinNames, type LaneFacts } from './laneRows.ts';

/** A title with more shard letters would not fit its column. */
export const LETTERS_MAX = 2;

/** @param isRest whether no other row has too many shards to name them all */
export function shardsTitle(
  { t, summary, isNarrow, isBrief }: LaneFacts,
  indices: readonly number[],
  isRest = false,
): string {
  const letters = indices.map((index) => summary.shards[index]?.letter ?? '');
  const many = isRest
    ? t('failover.otherShards')
    : t('failover.shardAndMore', { letter: letters[0], more: letters.length - 1 });
  // A name as long as a port number leaves no room for a conjunction.
  const names = letters.some(({ length }) => length >= 4)
    ? letters.join('/')
    : joinNames(t, letters);
  const few = t('failover.shards', { count: letters.length, letters: names });
  const shards = letters.length > LETTERS_MAX ? many : few;
  if ((isNarrow || isBrief) && isRest && letters.length > LETTERS_MAX)
    return t('failover.otherShardsAlone');
  if (isBrief) return shards.charAt(0).toUpperCase() + shards.slice(1);
  const isShort = isNarrow || (!isRest && letters.length > LETTERS_MAX);
  return t(`failover.${isShort ? 'toShort' : 'to'}_${summary.availability.judgedBy}`, { shards });
}
