/** What Redis reckons a stream takes: to keep, and to free. Rule XS18. */
import type { OrderedMap } from '../OrderedMap.ts';
import { radixNodes } from './radixNodes.ts';
import type { Stream } from './Stream.ts';
import { ID_BYTES } from './streamId.ts';

/** sizeof robj and stream, streamCG, streamConsumer, streamNACK. */
const STREAM_BYTES = 16 + 80;
const GROUP_BYTES = 40;
const CONSUMER_BYTES = 24;
const PENDING_BYTES = 24;
/** sizeof(raxNode), and 30 words that Redis guesses for what it holds. */
const RADIX_NODE_BYTES = 4 + 30 * 8;

function streamRadixTreeMemoryUsage(ids: OrderedMap<unknown>): number {
  return ids.size * ID_BYTES + radixNodes(ids) * RADIX_NODE_BYTES;
}

/**
 * MEMORY USAGE of the value, without its key. Source: redis 7.0.15, object.c, objectComputeSize.
 *
 * @param samples nodes to look at, the first ones; Infinity = all
 */
export function streamComputeSize({ nodes, groups }: Stream, samples: number): number {
  const sampled = nodes.list(({ roomBytes }) => roomBytes, samples);
  let bytes = sampled.reduce((sum, each) => sum + each, 0);
  if (sampled.length < nodes.size) {
    const lastBytes = nodes.get(nodes.lastKey ?? '')?.roomBytes ?? 0;
    bytes = Math.floor(bytes / Math.max(1, sampled.length)) * (nodes.size - 1) + lastBytes;
  }
  groups.each(({ pending, consumers }) => {
    bytes += GROUP_BYTES + streamRadixTreeMemoryUsage(pending) + pending.size * PENDING_BYTES;
    consumers.each((consumer, name) => {
      bytes += CONSUMER_BYTES + name.length + streamRadixTreeMemoryUsage(consumer.pending);
    });
  });
  return STREAM_BYTES + streamRadixTreeMemoryUsage(nodes) + bytes;
}

/** Allocations to give back, as if all groups were like the first. Source: lazyfree.c, lazyfreeGetFreeEffort. */
export function streamFreeEffort({ nodes, groups }: Stream): number {
  const [pending = 0] = groups.list((group) => group.pending.size, 1);
  return radixNodes(nodes) + groups.size * (1 + pending);
}
