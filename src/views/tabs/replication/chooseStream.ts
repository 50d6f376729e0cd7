import type { StreamView } from '../../../protocol/replication/StreamView.ts';

/**
 * Returns the replication stream to show: the selected node's stream if there is one, otherwise the
 * stream of the master with the latest PSYNC, otherwise the first stream.
 */
export function chooseStream(
  streams: readonly StreamView[],
  selected: number | null,
): StreamView | undefined {
  const own =
    streams.find(({ master }) => master === selected) ??
    streams.find(({ replicas }) => replicas.some(({ node }) => node === selected));
  const askedAtUs = ({ replicas }: StreamView): number =>
    Math.max(-1, ...replicas.map(({ verdict }) => verdict?.atUs ?? -1));
  return own ?? streams.toSorted((a, b) => askedAtUs(b) - askedAtUs(a))[0];
}
