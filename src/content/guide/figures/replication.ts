import type { Lesson } from '../../../model/formats/lessons/Lesson.ts';
import { both, action, send } from '../figureSteps.ts';

const IN_SYNC = { metric: 'replicasInSync', atLeast: 1 } as const;

const WRITE_STREAM: Lesson = {
  name: 'write-stream',
  title: both('A master and its replica', '主节点与从节点'),
  world: { kind: 'replication', replicas: 1, workload: { clients: 0 } },
  script: ['3 A> SET order:1040 paid'],
  opensAtS: 5,
  steps: [
    {
      shows: ['console', 'keys', 'lag'],
      text: both(
        'A is the master, and A/1 is its replica. Both have the same data.',
        'A 是主节点，A/1 是它的从节点。两者的数据相同。',
      ),
      ...send('A', 'SET order:1041 paid'),
    },
    {
      waitsS: 0.01,
      text: both('A applied the write and sent it on to A/1.', 'A 执行了写入，并把它发给了 A/1。'),
      ...action('Write to A/1', '向 A/1 写入', 'A/1> SET order:1042 paid'),
    },
    {
      waits: { reply: 'A/1', like: 'READONLY' },
      text: both(
        'A/1 rejects the write. A replica takes writes only from its master.',
        'A/1 拒绝了写入。从节点只接受来自主节点的写入。',
      ),
    },
  ],
  goal: { reply: 'A/1', like: 'READONLY' },
};

const FULL_SYNC: Lesson = {
  name: 'full-sync',
  title: both('A full sync', '全量同步'),
  world: {
    kind: 'replication',
    replicas: 1,
    config: { 'enable-debug-command': 'yes' },
    network: { bandwidthBps: 40_000_000 },
    workload: { clients: 2, ratePerSecond: 20 },
  },
  script: ['7 A> DEBUG POPULATE 20000 item 200', '8 kill A/1'],
  opensAtS: 9,
  steps: [
    {
      shows: ['clients', 'keys', 'lag'],
      text: both('Transfer', '传输方式'),
      actions: [
        {
          text: both('through a file', '经由文件'),
          world: { config: { 'repl-diskless-sync': 'no' } },
        },
        {
          text: both('diskless', '无盘'),
          world: { config: { 'repl-diskless-sync-delay': '5' } },
          solves: true,
        },
      ],
    },
    {
      text: both(
        'A has about 20\u202f000 keys. Its replica is stopped, and will start with no data.',
        'A 约有 20\u202f000 个键。它的从节点已停止，启动时将没有任何数据。',
      ),
      ...action('Start A/1', '启动 A/1', 'restart A/1 without files'),
    },
    {
      waits: { event: 'repl.psyncSent' },
      text: both(
        'A/1 asks for all the data. A sends a snapshot from a child process, and keeps serving its clients.',
        'A/1 请求全部数据。A 用子进程生成快照并发送，同时继续为客户端服务。',
      ),
    },
    {
      waits: IN_SYNC,
      text: both(
        'After {elapsedS}, A/1 has loaded the snapshot and the writes that came after it.',
        '{elapsedS} 后，A/1 加载完快照以及快照之后的写入。',
      ),
    },
  ],
  goal: { event: 'repl.loaded', node: 'A/1' },
};

const BACKLOG_SIZE: Lesson = {
  name: 'backlog-size',
  title: both('A partial resync', '部分重同步'),
  world: {
    kind: 'replication',
    replicas: 1,
    config: { 'repl-timeout': '3', 'repl-ping-replica-period': '1', rdbcompression: 'no' },
    network: { bandwidthBps: 800_000 },
    workload: { clients: 1, ratePerSecond: 8, readPercent: 0, valueBytes: 1_000 },
  },
  opensAtS: 6,
  steps: [
    {
      shows: ['backlog'],
      text: both('repl-backlog-size'),
      actions: ['16kb', '1mb'].map((size) => ({
        text: both(size),
        world: { config: { 'repl-backlog-size': size } },
      })),
    },
    {
      text: both(
        'Each square is a write. A keeps at least the newest {backlogBytes} of them in its backlog.',
        '每个方块是一条写入。A 在积压缓冲区中至少保留最近的 {backlogBytes}。',
      ),
      ...action('Cut the link', '断开链路', 'cut A from A/1'),
    },
    {
      waitsS: 5,
      text: both(
        'The link has been down for 5 s, and the clients have kept writing to A.',
        '链路已中断 5 s，其间客户端一直在向 A 写入。',
      ),
      ...action('Restore the link', '恢复链路', 'heal'),
    },
    {
      waits: { all: [{ event: 'repl.continue' }, IN_SYNC] },
      waitsS: 10,
      text: both(
        'The missed writes were still in the backlog, so A sent only those {partialResyncBytes}.',
        '缺失的写入仍在积压缓冲区中，所以 A 只发送了这 {partialResyncBytes}。',
      ),
      orElse: both(
        'The missed writes had left the backlog, so A/1 needed a full sync.',
        '缺失的写入已被挤出积压缓冲区，所以 A/1 只能全量同步。',
      ),
    },
  ],
  goal: { event: 'repl.fullresync' },
};

export const REPLICATION: readonly Lesson[] = [WRITE_STREAM, FULL_SYNC, BACKLOG_SIZE];
