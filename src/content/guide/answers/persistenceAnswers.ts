import type { Figure } from '../../../model/formats/figures/Figure.ts';
import { both } from '../figureSteps.ts';
import { answerFigureWith, CRASH, step } from './answerFigure.ts';

const SERVER = { kind: 'replication', replicas: 0 } as const;
const TYPED = { ...SERVER, workload: { clients: 0 } } as const;

const RDB_OR_AOF = answerFigureWith(
  'rdb-or-aof',
  { label: both('Persistence', '持久化'), values: ['RDB', 'AOF'], initial: 'RDB' },
  (file) => ({
    world: { ...TYPED, config: { appendonly: file === 'AOF' ? 'yes' : 'no' } },
    script: ['3 A> SET order:1 paid', '4 A> BGSAVE'],
    opensAtS: 6,
    shows: ['keys', 'disk'],
    steps: [
      step(
        ['Snapshot', '快照'],
        [
          'A has taken a snapshot, and the first order is on its disk.',
          'A 生成了快照，第一笔订单已在磁盘上。',
        ],
      ),
      step(
        ['A later write', '之后的写入'],
        file === 'AOF'
          ? ['A has appended the second order to its AOF.', 'A 把第二笔订单追加到了 AOF 中。']
          : [
              'The second order came after the snapshot, so it is only in memory.',
              '第二笔订单晚于快照，所以只在内存中。',
            ],
        { commands: ['A> SET order:2 paid'], waitsS: 2 },
      ),
      step(
        CRASH,
        ['A has crashed, and only its files are left.', 'A 宕机了，只剩下磁盘上的文件。'],
        {
          commands: ['kill A'],
          waitsS: 0.2,
        },
      ),
      step(
        ['A restarts', 'A 重启'],
        file === 'AOF'
          ? [
              'An AOF logs every write, so both orders are back. An RDB file has only the last snapshot.',
              'AOF 记录每次写入，所以两笔订单都恢复了。RDB 文件只有最近一次快照。',
            ]
          : [
              'An RDB file is a snapshot, so the later order is lost. An AOF would have logged it.',
              'RDB 文件是一份快照，所以之后的订单丢失了。AOF 则会把它记录下来。',
            ],
        { commands: ['restart A'], waitsS: 1 },
      ),
    ],
  }),
);

const FSYNC_ANSWERS = {
  always: [
    'With always, each write reaches the disk before its OK, so no order is lost.',
    '使用 always 时，每次写入先落盘再返回 OK，所以没有订单丢失。',
  ],
  everysec: [
    'With the default everysec, a power failure loses about a second of writes: here, the last order.',
    '使用默认的 everysec 时，断电会丢失约一秒的写入，这次是最后一笔订单。',
  ],
  no: [
    'With no, a power failure loses whatever the kernel has not flushed: here, all three orders.',
    '使用 no 时，断电会丢失内核还没有刷盘的写入，这次是全部三笔订单。',
  ],
} as const;

const APPENDFSYNC = answerFigureWith(
  'appendfsync',
  { label: both('appendfsync'), values: ['always', 'everysec', 'no'], initial: 'everysec' },
  (appendfsync) => ({
    world: { ...TYPED, config: { appendonly: 'yes', appendfsync } },
    // A write starts the fsync of its second, so the write that follows it stays in the page cache.
    script: ['6 A> SET order:1 paid', '8.1 A> SET order:2 paid', '8.2 A> SET order:3 paid'],
    opensAtS: 8.3,
    shows: ['keys', 'disk'],
    steps: [
      step(
        ['Three writes', '三次写入'],
        [
          'A has replied OK to three orders. The last column shows what is on its disk.',
          'A 已对三笔订单返回 OK。最后一列是已经落盘的内容。',
        ],
      ),
      step(
        ['Power failure', '断电'],
        ['The machine has lost power, and with it the page cache.', '机器断电了，页缓存随之消失。'],
        {
          commands: ['power off A'],
          waitsS: 0.5,
        },
      ),
      step(['A restarts', 'A 重启'], FSYNC_ANSWERS[appendfsync], {
        commands: ['power on A'],
        waitsS: 3,
      }),
    ],
  }),
);

const BGSAVE = answerFigureWith(
  'bgsave',
  { label: both('Command', '命令'), values: ['BGSAVE', 'SAVE'], initial: 'SAVE' },
  (command) => ({
    world: { ...SERVER, workload: { clients: 2, ratePerSecond: 20, timeoutMs: 500 } },
    script: ['2 DISK 7000 SLOW 2000'],
    opensAtS: 5,
    shows: ['clients', 'console'],
    steps: [
      step(
        ['Serving', '正常服务'],
        [
          'A serves its clients. Its disk is slow, so a snapshot takes seconds.',
          'A 正在为客户端服务。它的磁盘很慢，生成快照需要几秒。',
        ],
      ),
      step(
        ['Snapshot', '生成快照'],
        command === 'SAVE'
          ? [
              'SAVE writes the file in the main thread, so requests time out.',
              'SAVE 在主线程中写文件，所以请求超时了。',
            ]
          : [
              'BGSAVE has forked a child process, which writes the file.',
              'BGSAVE 已经 fork 出子进程，由它来写文件。',
            ],
        { commands: [`A> ${command}`], waitsS: 1.8 },
      ),
      step(
        ['Saved', '保存完成'],
        command === 'SAVE'
          ? [
              'Yes, with SAVE: the clients waited until the file was written. BGSAVE blocks only for its fork.',
              '使用 SAVE 时会：文件写完之前客户端只能等待。BGSAVE 只在 fork 时阻塞。',
            ]
          : [
              'Only for its fork, with BGSAVE. A kept serving during the snapshot, and no request failed.',
              '使用 BGSAVE 时只在 fork 时阻塞。生成快照期间 A 照常服务，没有请求失败。',
            ],
        { waitsS: 5 },
      ),
    ],
  }),
);

export const PERSISTENCE_ANSWERS: readonly Figure[] = [RDB_OR_AOF, APPENDFSYNC, BGSAVE];
