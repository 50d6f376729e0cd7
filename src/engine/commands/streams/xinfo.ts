/**
 * XINFO: information about a stream, its consumer groups and their consumers.
 *
 * Source: redis 7.0.15, t_stream.c, xinfoCommand, xinfoReplyWithStreamInfo. Rules XS5, XS13 in
 * streams/SPEC.md.
 */
import {
  UNKNOWN_READ,
  type Consumer,
  type ConsumerGroup,
} from '../../keyspace/stream/ConsumerGroup.ts';
import { lagOf } from '../../keyspace/stream/lag.ts';
import { radixNodes } from '../../keyspace/stream/radixNodes.ts';
import type { Stream } from '../../keyspace/stream/Stream.ts';
import { ID_MAX, ID_MIN, idText } from '../../keyspace/stream/streamId.ts';
import { serverMs } from '../../server/clock.ts';
import type { Call, CommandSpec } from '../../server/CommandSpec.ts';
import { Errors } from '../../server/errors.ts';
import type { Reply } from '../../server/Reply.ts';
import { isOption, readInteger } from '../../server/table/arguments.ts';
import { subcommandSyntaxError } from '../../server/table/subcommandSyntaxError.ts';
import { commandRow, containerRow, helpRow } from '../../server/table/commandRow.ts';
import { counterReply, entriesReply, entryReply, noSuchGroup, readStream } from './streamKeys.ts';

type InfoFields = Readonly<Record<string, Reply>>;

/**
 * The default COUNT of FULL, for entries and for the pending entries of each group and consumer.
 */
const DEFAULT_COUNT = 10;

const asMap = (facts: InfoFields): Reply => ({ map: Object.entries(facts).flat() });

function inspect(look: (call: Call, stream: Stream) => Reply): CommandSpec['run'] {
  return (call) => {
    const stream = readStream(call, call.argv[2] as string) ?? Errors.noSuchKey;
    return 'error' in stream ? stream : look(call, stream);
  };
}

function counters(stream: Stream): InfoFields {
  return {
    length: stream.size,
    'radix-tree-keys': stream.nodes.size,
    'radix-tree-nodes': radixNodes(stream.nodes),
    'last-generated-id': idText(stream.lastId),
    'max-deleted-entry-id': idText(stream.maxDeletedId),
    'entries-added': counterReply(stream.entriesAdded),
    'recorded-first-entry-id': idText(stream.firstId),
  };
}

function progress(stream: Stream, group: ConsumerGroup): InfoFields {
  return {
    'last-delivered-id': idText(group.lastId),
    'entries-read': group.entriesRead === UNKNOWN_READ ? null : counterReply(group.entriesRead),
    lag: counterReply(lagOf(stream, group)),
  };
}

function streamInfo(call: Call, stream: Stream): Reply {
  const { argv } = call;
  if (argv.length === 3) return briefInfo(call, stream);
  const hasCount = argv.length === 6 && isOption(argv[4], 'count');
  if (!isOption(argv[3], 'full') || (argv.length !== 4 && !hasCount))
    return subcommandSyntaxError(argv);
  const given = hasCount ? readInteger(argv[5] as string) : DEFAULT_COUNT;
  if (typeof given !== 'number') return given;
  const count = given < 0 ? DEFAULT_COUNT : given || Infinity;
  return asMap({
    ...counters(stream),
    entries: entriesReply(call, stream.range(ID_MIN, ID_MAX, count)),
    groups: stream.groups.list((group, name) =>
      asMap({ name, ...progress(stream, group), ...groupInFull(group, count) }),
    ),
  });
}

function briefInfo(call: Call, stream: Stream): Reply {
  const edge = (isLast: boolean): Reply => {
    const [entry] = stream.range(ID_MIN, ID_MAX, 1, isLast);
    return entry === undefined ? null : entryReply(call, entry);
  };
  return asMap({
    ...counters(stream),
    groups: stream.groups.size,
    'first-entry': edge(false),
    'last-entry': edge(true),
  });
}

function groupInFull({ pending, consumers }: ConsumerGroup, most: number): InfoFields {
  return {
    'pel-count': pending.size,
    pending: pending.list(
      ({ consumer, atMs, count }, id) => [idText(id), consumer, atMs, counterReply(count)],
      most,
    ),
    consumers: consumers.list((consumer, name) => consumerInFull(name, consumer, most)),
  };
}

function consumerInFull(name: string, { seenMs, pending }: Consumer, most: number): Reply {
  return asMap({
    name,
    'seen-time': seenMs,
    'pel-count': pending.size,
    pending: pending.list(({ atMs, count }, id) => [idText(id), atMs, counterReply(count)], most),
  });
}

function groupsInfo(_call: Call, stream: Stream): Reply {
  return stream.groups.list((group, name) =>
    asMap({
      name,
      consumers: group.consumers.size,
      pending: group.pending.size,
      ...progress(stream, group),
    }),
  );
}

function consumersInfo({ world, server, argv }: Call, stream: Stream): Reply {
  const [, , key, groupName] = argv as [string, string, string, string];
  const group = stream.groups.get(groupName);
  if (group === undefined) return noSuchGroup(key, groupName);
  const nowMs = serverMs(world, server);
  return group.consumers.list(({ pending, seenMs }, name) =>
    asMap({ name, pending: pending.size, idle: Math.max(0, nowMs - seenMs) }),
  );
}

export const xinfoRows: readonly CommandSpec[] = [
  containerRow('xinfo'),
  commandRow('xinfo|stream', inspect(streamInfo)),
  commandRow('xinfo|groups', inspect(groupsInfo)),
  commandRow('xinfo|consumers', inspect(consumersInfo)),
  helpRow('xinfo'),
];
