/** The state of a replication stream at the time of the last PSYNC request. */
import type {
  StreamReplicaView,
  StreamView,
  SyncVerdict,
} from '../../protocol/replication/StreamView.ts';

/**
 * PSYNC requests that arrive within this interval of the latest request are assumed to have the
 * same cause.
 */
const TOGETHER_US = 1_000_000;

export interface PastStream {
  readonly atUs: number;
  readonly stream: StreamView;
}

/**
 * Returns the replication stream as it was at the last PSYNC. Returns null if no replica requested
 * an offset in this master's replication history, because the backlog chart then has nothing to
 * show.
 */
export function atLastPsync(stream: StreamView): PastStream | null {
  const asked = stream.replicas.flatMap((follower) =>
    follower.verdict !== null && hasPlace(follower.verdict)
      ? [{ follower, verdict: follower.verdict }]
      : [],
  );
  const last = asked.toSorted((a, b) => b.verdict.atUs - a.verdict.atUs)[0]?.verdict;
  if (last === undefined) return null;
  const { atUs, firstByte, newestByte } = last;
  const replicas = asked
    .filter(({ verdict }) => atUs - verdict.atUs <= TOGETHER_US)
    .map(({ follower, verdict }): StreamReplicaView => ({
      ...follower,
      sentByte: verdict.askedByte - 1,
    }));
  return { atUs, stream: { ...stream, firstByte, newestByte, replicas } };
}

function hasPlace({ askedByte, fullReason }: SyncVerdict): boolean {
  const isOfHistory = fullReason === null || /^(before|beyond)Backlog$/.test(fullReason);
  return askedByte > 0 && isOfHistory;
}
