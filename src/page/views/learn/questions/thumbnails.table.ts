/**
 * The thumbnail of each common question, by the name of its answer. The marks mean the same as in the
 * playground's picture, and the only words are the names of nodes and the terms of Redis.
 */
import { card, CLIENT, client, gauge, icon, label, lane, lanes, link, master } from './shapes.ts';
import { pile, replica, sentinel, slots, stopped, tag, type ThumbnailShape } from './shapes.ts';

/** The centres of a shard's two nodes, and of the middle row. */
const L = 58;
const R = 230;
const Y = 70;
const GAP: ThumbnailShape = { kind: 'gap', x: 144 };
const SLOT_MAP = [88, 25, 12, 90] as const;

/** One master in each of three lanes. */
function masters(x: number): readonly ThumbnailShape[] {
  return [master('A', x, 22), master('B', x, Y), master('C', x, 118)];
}

function sentinels(y: number): readonly ThumbnailShape[] {
  return [sentinel('S1', 74, y), sentinel('S2', 144, y), sentinel('S3', 214, y)];
}

function mesh(names: readonly string[]): readonly ThumbnailShape[] {
  return names.flatMap((from, at) => names.slice(at + 1).map((to) => link(from, to, 'idle')));
}

// prettier-ignore
export const THUMBNAILS: Readonly<Record<string, readonly ThumbnailShape[]>> = {
  // Replication
  consistency: [lane('A'), stopped('A', L, Y, 9), link([110, 80], [178, 80], 'broken'), pile('lost', [118, 68], 12, 5), master('A/1', R, Y, 5)],
  'master-crash': [lane('down'), stopped('A', L, Y, 9), link('A', 'A/1', 'broken'), replica('A/1', R, Y, 9)],
  'replication-lag': [lane('A'), master('A', L, Y, 8), link([108, 80], [179, 80], 'stream'), pile('writes', [116, 66], 13, 5), replica('A/1', R, Y, 5)],
  'empty-master': [lane('A'), master('A', L, Y, 0), icon('restarted', 20, 42), link('A', 'A/1', 'stream'), replica('A/1', R, Y, 0), pile('lost', [191, 119], 14, 7)],
  'how-replication-works': [lane('A'), master('A', L, 96, 9), link('A', 'A/1', 'stream'), replica('A/1', R, 96, 0), pile('writes', [76, 43], 4), card('RDB', [126, 18, 86, 46]), pile('writes', [136, 51], 6)],
  psync: [lane('A'), master('A', L, 84, 9), link([108, 92], [179, 92], 'stream'), pile('writes', [138, 79], 2), replica('A/1', R, 84, 7), tag('+CONTINUE', 144, 34)],
  'read-from-replicas': [lane('A'), client(40, Y), master('A', 246, Y), replica('A/1', 160, 22), replica('A/2', 160, 118), link('A', 'A/1', 'stream'), link('A', 'A/2', 'stream'), link(CLIENT, 'A'), link(CLIENT, 'A/1'), link(CLIENT, 'A/2'), tag('SET', 144, Y), label('GET', 84, 33), label('GET', 84, 107)],
  'backlog-and-buffer': [lane('A'), card('backlog', [112, 12, 166, 48]), pile('absent', [21, 45], 7), pile('writes', [124, 45], 12), master('A', L, 104, 9), link('A', 'backlog', 'stream'), link([248, 54], [248, 78], 'stream'), replica('A/1', R, 104, 6)],
  'periodic-sync': [lane('A'), master('A', 42, 46), link('A', 'A/1', 'stream'), pile('writes', [86, 32], 9), replica('A/1', 246, 46), icon('timer', 112, 100, 32), card('RDB', [136, 85, 48, 30]), icon('no', 184, 86)],

  // Sentinel
  'split-brain': [lane('A'), GAP, master('A', 62, 82, 7), pile('atRisk', [36, 44], 5), master('A/1', 226, 82, 8), pile('writes', [200, 44], 5)],
  'sdown-and-odown': [lane('down'), stopped('A', 144, 33, 9), ...sentinels(112), link('A', 'S1', 'suspected'), link('A', 'S2', 'suspected'), link('A', 'S3', 'broken'), icon('suspects', 54, 96), icon('suspects', 164, 96), tag('ODOWN', 240, 33, 'error')],
  'what-is-sentinel': [lane('A'), stopped('A', L, 36, 9), master('A/1', R, 36, 9), ...sentinels(112), link('S1', 'S2', 'idle'), link('S2', 'S3', 'idle'), link('S2', 'A/1'), icon('leader', 128, 95)],
  'three-sentinels': [lane('A'), card('', [10, 10, 84, 120]), card('', [102, 10, 84, 120]), card('', [194, 10, 84, 120]), stopped('A', 52, 38), master('A/1', 144, 38), sentinel('S1', 52, 98, 'stopped'), sentinel('S2', 144, 98), sentinel('S3', 236, 98), icon('vote', 162, 81), icon('vote', 254, 81)],
  'replica-selection': [lane('A'), sentinel('S1', 32, 110), icon('leader', 48, 93), replica('A/1', 140, 52, 8), master('A/2', 140, 110, 6), link('S1', 'A/2'), label('replica-priority', 228, 15), label('100', R, 52), tag('10', R, 110)],
  'limit-split-brain': [lane('A'), lane('grey', [0, 0, 150, 140]), GAP, master('A', 62, Y, 7), icon('rejects', 18, 46), pile('atRisk', [62, 34], 2), tag('NOREPLICAS', 63, 116, 'error'), master('A/1', 226, Y, 8)],
  'sentinel-leader': [sentinel('S1', 144, 34), icon('leader', 162, 17), sentinel('S2', 40, 84), sentinel('S3', 106, 112), sentinel('S4', 182, 112), sentinel('S5', 248, 84), link('S2', 'S1', 'vote'), link('S3', 'S1', 'vote'), icon('vote', 24, 67), icon('vote', 90, 95), label('3/5', 198, 34)],
  'old-master': [lane('A'), replica('A', L, Y, 9), icon('restarted', 20, 42), pile('lost', [45, 108], 3), link('A/1', 'A', 'stream'), master('A/1', R, Y, 9)],
  'master-discovery': [lane('A', [170, 0, 118, 140]), stopped('A', R, 34, 9), master('A/1', R, 104, 9), sentinel('S1', 44, 28), client(44, 104), link([38, 90], [38, 50]), link([52, 49], [52, 89]), tag('A/1', 86, 66), link(CLIENT, 'A/1')],
  'one-sentinel': [lane('A'), master('A', 144, 33, 9), ...sentinels(112), link('A', 'S1', 'suspected'), link('A', 'S2', 'idle'), link('A', 'S3', 'idle'), icon('suspects', 54, 96), tag('SDOWN', 46, 66, 'suspicion')],
  'sentinel-raft': [sentinel('S1', 84, 34), icon('leader', 102, 17), sentinel('S2', 40, 108), sentinel('S3', 128, 108), link('S2', 'S1', 'vote'), link('S3', 'S1', 'vote'), card('', [180, 20, 98, 100]), icon('log', R, Y, 56), icon('no', 256, 44)],

  // Cluster
  'hash-slots': [card(CLIENT, [6, 16, 100, 108]), { kind: 'bands', map: SLOT_MAP }, slots('ABC', SLOT_MAP), ...masters(236), label('user:1', 38, Y), link('user:1', 'B')],
  forwarding: [...lanes(['A', 'B'], 110), master('A', R, 34, 5), master('B', R, 106, 5), client(40, Y), link('A', CLIENT), link(CLIENT, 'B'), tag('MOVED', 122, 28)],
  'cluster-failover': [...lanes(['A', 'B', 'C']), stopped('A', 50, 22), master('A/1', 226, 22), master('B', 50, Y), master('C', 50, 118), link('B', 'A/1', 'vote'), link('C', [214, 42], 'vote'), icon('vote', 128, 49), icon('vote', 136, 78)],
  'sentinel-or-cluster': [lane('A', [0, 0, 150, 140]), master('A', 75, 24), replica('A/1', 75, Y), link('A', 'A/1', 'stream'), sentinel('S1', 30, 114), sentinel('S2', 75, 114), sentinel('S3', 120, 114), ...lanes(['A', 'B', 'C'], 166), slots('ABC', [166, 0, 10, 140]), ...masters(232)],
  'slot-count': [master('A', 42, 116), master('B', 246, 116), link('A', 'B'), card('PING', [39, 12, 210, 84]), pile('writes', [53, 82], 15, 5), pile('absent', [118, 82], 30, 10), label('2 KiB', 220, 27)],
  'moved-or-ask': [card(CLIENT, [132, 6, 150, 128]), tag('MOVED', 48, 56), link('MOVED', [128, 56]), slots('ABAABBBBCCCC', [142, 44, 130, 24]), icon('restarted', 158, 42, 16), tag('ASK', 48, 106), link('ASK', [128, 106]), slots('ABC', [142, 94, 130, 24])],
  'three-masters': [card('', [6, 6, 110, 128]), stopped('A', 61, 62), master('B', 61, 112), icon('suspects', 29, 93), tag('PFAIL', 61, 27, 'suspicion'), card('', [122, 6, 160, 128]), stopped('A', 202, 62), master('B', 165, 112), master('C', 239, 112), icon('suspects', 140, 91), icon('suspects', 214, 91), tag('FAIL', 202, 27, 'error')],
  resharding: [master('A', 46, 20), master('B', 46, 56), master('C', 46, 92), master('D', R, 56, 3), link('A', 'D', 'stream'), link('B', 'D', 'stream'), link('C', 'D', 'stream'), slots('DAAADBBBDCCC', [14, 116, 264, 14])],
  gossip: [...mesh(['A', 'B', 'C', 'A/1', 'B/1', 'C/1']), master('A', 94, 20), master('B', 194, 20), master('C', 250, Y), replica('A/1', 194, 120), replica('B/1', 94, 120), replica('C/1', 38, Y), tag('PING', 144, Y)],
  'full-coverage': [...lanes(['down', 'grey', 'grey']), stopped('A', 50, 22), stopped('A/1', 150, 22), link('A', 'A/1', 'broken'), master('B', 50, Y), master('C', 50, 118), icon('rejects', 100, Y), icon('rejects', 100, 118), tag('CLUSTERDOWN', 204, 94, 'error')],
  'hash-tags': [tag('{user:1}:a', 64, 22, 'client'), tag('{user:1}:b', 224, 22, 'client'), link('{user:1}:a', [182, 73]), link('{user:1}:b', [185, 73]), slots('ABC', [12, 76, 264, 16]), master('A', 55, 116), master('B', 144, 116), master('C', 233, 116)],
  'consistent-hashing': [{ kind: 'ring', at: [62, Y] }, icon('no', 62, Y, 30), slots('AAABACBBBCCC', [130, 58, 146, 24]), label('0', 135, 96), label('16383', 256, 96), icon('vote', 203, 34)],
  'slots-per-node': [slots('ABC', [12, 32, 264, 24]), label('5461', 55, 18), label('5462', 144, 18), label('5461', 233, 18), slots('ABCDEFGHIJKLMNOPQRST', [12, 84, 264, 24]), label('20 × ~819', 144, 122)],
  'cluster-priority': [lane('A', [96, 0, 192, 140]), master('B', 42, 52), master('C', 42, 110), replica('A/1', 164, 52, 4), master('A/2', 164, 110, 9), link('B', [113, 94], 'vote'), link('C', 'A/2', 'vote'), label('replica-priority', 228, 15), label('10', 248, 52), label('100', 248, 110)],

  // Persistence
  'rdb-or-aof': [lane('A'), master('A', L, Y, 9), card('RDB', [148, 14, 130, 50]), pile('writes', [161, 48], 4), pile('absent', [213, 48], 5), card('AOF', [148, 76, 130, 50]), pile('writes', [161, 110], 9), link('A', 'RDB', 'stream'), link('A', 'AOF', 'stream')],
  appendfsync: [lane('A'), icon('disk', 26, Y, 28), label('always', 82, 30), pile('writes', [128, 30], 12), label('everysec', 82, Y), pile('writes', [128, Y], 10), pile('lost', [258, Y], 2), label('no', 82, 110), pile('writes', [128, 110], 3), pile('lost', [167, 110], 9)],
  bgsave: [lane('A'), client(44, 36), master('A', 176, 36, 9), link(CLIENT, 'A'), pile('requests', [88, 24], 2), card('fork', [128, 86, 96, 46]), pile('writes', [141, 118], 6), link('A', 'fork', 'stream'), link('fork', [246, 109]), icon('disk', 264, 104, 26), label('RDB', 264, 126)],
  'aof-rewrite': [lane('A'), card('AOF', [12, 14, 116, 112]), pile('writes', [25, 112], 48, 8), link('AOF', [174, Y]), card('base', [180, 22, 96, 46]), pile('writes', [193, 54], 6), card('incr', [180, 74, 96, 46]), pile('writes', [193, 106], 2)],

  // Memory
  eviction: [lane('A'), client(44, 52), master('A', 222, 52, 9), link('A', CLIENT), tag('OOM', 128, 52, 'error'), gauge(1, [16, 96, 256, 12]), label('maxmemory', 234, 122)],
  'hot-key': [...lanes(['A', 'B', 'C']), ...masters(184), pile('requests', [133, 22], 1), pile('requests', [16, 83], 30, 10), pile('requests', [133, 118], 1), gauge(0.2, [226, 17, 52, 10]), gauge(1, [226, 65, 52, 10]), gauge(0.2, [226, 113, 52, 10])],
  expiry: [lane('A'), master('A', L, 86, 8), icon('timer', 36, 38, 26), label('TTL', 68, 39), link('A', 'A/1', 'stream'), tag('DEL', 142, 64), replica('A/1', R, 86, 9)],
  'big-key': [lane('A'), master('A', R, 82, 'big'), tag('HGETALL', R, 38), pile('requests', [24, 82], 12), icon('waits', 96, 52, 26)],
};
