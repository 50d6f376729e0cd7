/**
 * Scenarios about the cost of resyncing a replica: partial or full, and by which transfer method.
 */
import type { TimedInput } from '../../../model/protocol/WorldInput.ts';
import { A, A1, A2, at, cut, HEAL, kill, type } from '../sentinel/watch.ts';
import { scenario } from './plain.ts';

/** Creates 20,000 keys. DEBUG POPULATE is not replicated, so every server runs it. */
function populate(valueBytes: number): readonly TimedInput[] {
  const line = `DEBUG POPULATE 20000 big ${valueBytes}`;
  return at(2, ...[A, A1, A2].map((node) => type(node, line, node)));
}

/** Ten megabytes, uncompressed. */
const MUCH_DATA = populate(500);
const DATA_CONFIG = { 'enable-debug-command': 'yes', rdbcompression: 'no' };
const EMPTY_RETURN = [
  ...at(6, ...kill(A1)),
  ...at(9, { type: 'node.restart', node: A1, files: 'lost' }),
];

/** Other clients would try a replica after a timeout, and report READONLY instead of the slow link. */
const FIXED_ADDRESS = { fixedAddress: true } as const;

export const SLOW_LINK = scenario(
  'slowLink',
  {
    en: 'A/1 loses its files and needs a full sync of 10 MB. How long is it out of sync, and what other traffic shares the link?',
    zh: 'A/1 丢失了文件，需要全量同步 10 MB 数据。它多久才能完成同步？还有哪些流量与它共用链路？',
  },
  { en: 'Link bandwidth', zh: '链路带宽' },
  [
    [
      { en: '20 Mbit/s', zh: '20 Mbit/s' },
      { config: DATA_CONFIG, network: { bandwidthBps: 20_000_000 }, workload: FIXED_ADDRESS },
      [...MUCH_DATA, ...EMPTY_RETURN],
    ],
    [
      { en: '1 Gbit/s', zh: '1 Gbit/s' },
      { config: DATA_CONFIG, network: { bandwidthBps: 1_000_000_000 }, workload: FIXED_ADDRESS },
      [...MUCH_DATA, ...EMPTY_RETURN],
    ],
  ],
);

/**
 * Settings under which the replication link times out after two to four seconds without traffic,
 * and the backlog holds about nine seconds of writes.
 */
const CUT_CONFIG = { 'repl-timeout': '2', 'repl-backlog-size': '131072' };

export const CUT_AND_BACKLOG = scenario(
  'cutAndBacklog',
  {
    en: 'A/1 is partitioned at 8 s and later reconnects. The Lag tab shows the offset it requests and what A’s backlog holds.',
    zh: 'A/1 在第 8 秒因网络分区被隔离，随后重连。“复制延迟”页显示它请求的偏移量，以及 A 的复制积压缓冲区里还有什么。',
  },
  { en: 'The partition', zh: '分区期间的写入' },
  [
    [
      { en: 'outlasts the backlog', zh: '超出积压缓冲区' },
      { config: CUT_CONFIG },
      [...at(8, cut([A], [A1])), ...at(28, HEAL)],
    ],
    [
      { en: 'fits in the backlog', zh: '在积压缓冲区之内' },
      { config: CUT_CONFIG },
      [...at(8, cut([A], [A1])), ...at(13, HEAL)],
    ],
  ],
);

const SLOW_DISK = at(3, { type: 'disk.slow', node: A, addedUs: 3_000_000 });

export const DISKLESS = scenario(
  'diskless',
  {
    en: 'A’s disk has become slow, and A/1 needs a full sync. Does the snapshot have to go through that disk?',
    zh: 'A 的磁盘变慢了，而 A/1 需要全量同步。快照必须经过这块磁盘吗？',
  },
  { en: 'repl-diskless-sync', zh: 'repl-diskless-sync' },
  [
    [
      { en: 'no', zh: 'no' },
      { config: { ...DATA_CONFIG, 'repl-diskless-sync': 'no' } },
      [...MUCH_DATA, ...SLOW_DISK, ...EMPTY_RETURN],
    ],
    [
      { en: 'yes', zh: 'yes' },
      { config: DATA_CONFIG },
      [...MUCH_DATA, ...SLOW_DISK, ...EMPTY_RETURN],
    ],
  ],
);

/**
 * A snapshot of 400 MB takes over three seconds, in which the clients write 1 MB. The link is fast,
 * so that their replies do not wait behind the snapshot.
 */
const LARGE_SYNC = [...populate(20_000), ...EMPTY_RETURN];
const BUSY = { ratePerSecond: 200, readPercent: 0, valueBytes: 1_500 };
const LINK = { bandwidthBps: 1_000_000_000 };

export const ENDLESS_SYNC = scenario(
  'endlessSync',
  {
    en: 'During A/1’s full sync, A buffers new writes for it. If the buffer exceeds its limit, A disconnects A/1 and the sync restarts.',
    zh: 'A/1 全量同步期间，A 把新的写入暂存在输出缓冲区。一旦超过上限，A 就断开连接，同步重新开始。',
  },
  { en: 'client-output-buffer-limit replica', zh: 'client-output-buffer-limit replica' },
  [
    [
      { en: '300 kB', zh: '300 kB' },
      {
        // Lower the backlog size too, because if the output buffer limit is below the backlog size,
        // Redis uses the backlog size as the limit.
        config: {
          ...DATA_CONFIG,
          'client-output-buffer-limit': 'replica 300kb 0 0',
          'repl-backlog-size': '262144',
        },
        network: LINK,
        workload: BUSY,
      },
      LARGE_SYNC,
    ],
    [
      { en: '256 MB (default)', zh: '256 MB（默认）' },
      { config: DATA_CONFIG, network: LINK, workload: BUSY },
      LARGE_SYNC,
    ],
  ],
);
