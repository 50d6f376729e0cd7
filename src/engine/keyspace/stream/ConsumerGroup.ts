/**
 * A consumer group: how far it has read, and which of its consumers has yet to acknowledge what.
 *
 * Source: redis 7.0.15, stream.h, streamCG, streamConsumer, streamNACK.
 */
import { sdsBytes } from '../memory.ts';
import { OrderedMap } from '../OrderedMap.ts';
import type { Counter } from './Counter.ts';
import type { StreamId } from './streamId.ts';

/** SCG_INVALID_ENTRIES_READ: deletions have made it unknown how many entries a group has read. */
export const UNKNOWN_READ = -1;

/** An entry that was delivered and is not acknowledged. */
export interface Delivery {
  readonly consumer: string;
  /** Wall ms of the last delivery. */
  readonly atMs: number;
  readonly count: Counter;
}

export class Consumer {
  /** Wall ms at which it was last served. */
  seenMs: number;
  /** Its part of the group's pending entries. */
  readonly pending: OrderedMap<Delivery>;

  constructor(seenMs: number, pending = new OrderedMap<Delivery>()) {
    this.seenMs = seenMs;
    this.pending = pending;
  }

  copy(): Consumer {
    return new Consumer(this.seenMs, this.pending.copy());
  }
}

/**
 * Memory as `used_memory` of 7.0.15 shows it: a group or consumer with its empty trees and its place in the one above;
 * a pending entry with its places in two trees, of entries that came hundreds to a millisecond.
 */
const GROUP_BYTES = 176;
const CONSUMER_BYTES = 128;
const PENDING_BYTES = 84;

export class ConsumerGroup {
  /** The last entry that was delivered to anybody. */
  lastId: StreamId;
  entriesRead: Counter;
  /** By ID. To look at only, as are the consumers. */
  pending = new OrderedMap<Delivery>();
  consumers = new OrderedMap<Consumer>();
  private consumerBytes = 0;

  constructor(lastId: StreamId, entriesRead: Counter) {
    this.lastId = lastId;
    this.entriesRead = entriesRead;
  }

  get memoryBytes(): number {
    return GROUP_BYTES + this.consumerBytes + this.pending.size * PENDING_BYTES;
  }

  /** Notes that a consumer is there. @returns whether it is new */
  see(name: string, nowMs: number): boolean {
    const known = this.consumers.get(name);
    if (known === undefined) {
      this.consumers.set(name, new Consumer(nowMs));
      this.consumerBytes += CONSUMER_BYTES + sdsBytes(name.length);
    } else if (known.seenMs !== nowMs) this.consumers.editable(name).seenMs = nowMs;
    return known === undefined;
  }

  /** Removes a consumer that is there. Its pending entries are nobody's any more, and are never delivered again. */
  streamDelConsumer(name: string): void {
    this.consumers.delete(name)?.pending.each((_delivery, id) => void this.pending.delete(id));
    this.consumerBytes -= CONSUMER_BYTES + sdsBytes(name.length);
  }

  /** The entry is pending with this consumer, which exists, and with no other. */
  deliver(id: StreamId, delivery: Delivery): void {
    const former = this.pending.get(id)?.consumer;
    if (former !== undefined && former !== delivery.consumer)
      this.consumers.editable(former).pending.delete(id);
    this.pending.set(id, delivery);
    this.consumers.editable(delivery.consumer).pending.set(id, delivery);
  }

  /** @returns whether the entry was pending */
  acknowledge(id: StreamId): boolean {
    const delivery = this.pending.delete(id);
    if (delivery !== undefined) this.consumers.editable(delivery.consumer).pending.delete(id);
    return delivery !== undefined;
  }

  copy(): ConsumerGroup {
    const twin = new ConsumerGroup(this.lastId, this.entriesRead);
    twin.pending = this.pending.copy();
    twin.consumers = this.consumers.copy();
    twin.consumerBytes = this.consumerBytes;
    return twin;
  }
}
