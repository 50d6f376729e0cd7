/**
 * What one command does to one consumer group, and the commands that tell replicas of it.
 *
 * Reading and claiming depend on the clock and on what waits, so neither is passed on as it came: each delivery becomes
 * an XCLAIM that states its outcome.
 * Source: redis 7.0.15, t_stream.c, streamReplyWithRange, streamPropagateXCLAIM, streamPropagateGroupID. Rules XS8, XS14.
 */
import type { ConsumerGroup, Delivery } from '../../keyspace/stream/ConsumerGroup.ts';
import type { Stream } from '../../keyspace/stream/Stream.ts';
import { idText, type StreamId } from '../../keyspace/stream/streamId.ts';
import { charge } from '../../server/charge.ts';
import { serverMs } from '../../server/clock.ts';
import type { Call } from '../../server/CommandSpec.ts';
import { changeGroup, notifyStream } from './streamKeys.ts';

export type Effects = (readonly string[])[];

/** Who acts: a consumer of a group of the stream at a key. */
export interface Member {
  readonly key: string;
  readonly groupName: string;
  readonly consumer: string;
}

export interface GroupWork extends Member {
  readonly call: Call;
  readonly stream: Stream;
  /** May be changed. */
  readonly group: ConsumerGroup;
  readonly nowMs: number;
  readonly effects: Effects;
}

/** Does work in a group that was found; what replicas need is added to `effects`. */
export function workInGroup<T>(
  call: Call,
  { key, groupName, consumer }: Member,
  effects: Effects,
  work: (work: GroupWork) => T,
): T {
  const nowMs = serverMs(call.world, call.server);
  return changeGroup(call, key, groupName, (group, stream) =>
    work({ key, groupName, consumer, call, stream, group, nowMs, effects }),
  );
}

/** The consumer is seen now, and made if need be. @returns whether it is new */
export function seeConsumer({ call, key, group, consumer, nowMs }: GroupWork): boolean {
  if (!group.see(consumer, nowMs)) return false;
  call.server.dirty++;
  notifyStream(call, 'xgroup-createconsumer', key);
  return true;
}

/** In small commands, measured on 7.0.15: an entry's places in two trees, and its XCLAIM. */
const DELIVERY_COST = 0.7;

/** @param id as the replicas are to read it */
export function streamPropagateXCLAIM(work: GroupWork, id: string, delivery: Delivery): void {
  const { key, groupName, group } = work;
  const { consumer, atMs, count } = delivery;
  charge(work.call.server, DELIVERY_COST);
  const outcome = ['TIME', String(atMs), 'RETRYCOUNT', String(count)];
  const options = ['FORCE', 'JUSTID', 'LASTID', idText(group.lastId)];
  work.effects.push(['XCLAIM', key, groupName, consumer, '0', id].concat(outcome, options));
}

export function streamPropagateGroupID({ key, groupName, group, effects }: GroupWork): void {
  const place = [idText(group.lastId), 'ENTRIESREAD', String(group.entriesRead)];
  effects.push(['XGROUP', 'SETID', key, groupName, ...place]);
}

/** The entry is pending with the consumer from now on. */
export function handOver(
  work: GroupWork,
  id: StreamId,
  delivery: Delivery,
  word = idText(id),
): void {
  work.group.deliver(id, delivery);
  streamPropagateXCLAIM(work, word, delivery);
}
