/**
 * Precomputes a sample of the node dictionary, so that a heartbeat in a large cluster can read the
 * nodes for its gossip section from one contiguous array range.
 *
 * Think of the dictionary as a ring in which every bucket has an equal arc, divided among the nodes
 * of its chain. A heartbeat with 30 entries takes the nodes at 30 evenly spaced points, starting
 * anywhere. The sample array stores such points next to each other, so a heartbeat can read it
 * sequentially from a random index.
 */
import type { DictLayout } from './ClusterState.ts';

/**
 * Number of positions that each hash bucket occupies on the ring from which gossip nodes are
 * sampled. With 12, the positions divide evenly among the nodes of a bucket that has 1, 2, 3, 4 or
 * 6 nodes, and nearly evenly otherwise.
 */
const BUCKET_PLACES = 12;

/**
 * Builds the array from which heartbeats read their gossip nodes.
 *
 * @param wanted the number of entries in a heartbeat; less than the number of buckets
 * @returns node-table indexes, with the first `wanted` - 1 repeated at the end so that a read can
 *   start anywhere
 */
export function layOutSample({ order, chains }: DictLayout, wanted: number): Uint16Array {
  const places = chains.length * BUCKET_PLACES;
  const step = coprimeBelow(places, Math.floor(places / wanted));
  const sample = new Uint16Array(places + wanted - 1);
  for (let place = 0, at = 0; place < sample.length; place++, at = (at + step) % places) {
    const chain = chains[Math.floor(at / BUCKET_PLACES)] as number;
    const link = Math.floor(((at % BUCKET_PLACES) * (chain >>> 16)) / BUCKET_PLACES);
    sample[place] = order[(chain & 0xffff) + link] as number;
  }
  return sample;
}

/**
 * The index in the gossip sample at which a heartbeat starts reading, derived from 32 random bits.
 */
export function firstOfSample(sample: Uint16Array, wanted: number, draw: number): number {
  return (draw * ((sample.length - wanted + 1) / 0x1_0000_0000)) | 0;
}

/**
 * The largest step up to `most` that is coprime with `places`, so that stepping around a ring of
 * that size visits every position.
 */
function coprimeBelow(places: number, most: number): number {
  let step = most;
  while (commonDivisor(places, step) > 1) step--;
  return step;
}

function commonDivisor(a: number, b: number): number {
  return b === 0 ? a : commonDivisor(b, a % b);
}
