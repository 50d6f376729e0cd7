import type { SyncVerdict } from '../../protocol/replication/StreamView.ts';

/**
 * Returns the smallest power-of-two backlog that would have held the missed bytes, or null if the
 * backlog size was not the cause.
 */
export function enoughBacklog({ fullReason, newestByte, askedByte }: SyncVerdict): number | null {
  if (fullReason !== 'beforeBacklog') return null;
  return 2 ** Math.ceil(Math.log2(newestByte + 1 - askedByte));
}
