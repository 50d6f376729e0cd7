import type { StreamView } from '../../protocol/replication/StreamView.ts';

/**
 * Returns the selected node's stream, otherwise that of the master with the latest PSYNC, otherwise
 * the first.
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
