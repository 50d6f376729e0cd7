/** The fate of acknowledged writes when a master is replaced by hand, dies, or comes back empty. */
import { A, A1, A2, at, cut, HEAL, kill, restart, type } from '../sentinel/watch.ts';
import { addressOf, scenario } from './plain.ts';

const FOLLOW_A1 = [A, A2].map((node) => type(node, `REPLICAOF ${addressOf(A1)}`, node));

export const SWITCH_OVER = scenario(
  'switchOver',
  {
    en: 'At 8 s A/1 is to become the master, and nothing is wrong with A. What happens to the writes of these seconds?',
    zh: '第 8 秒要让 A/1 成为主节点，而 A 一切正常。这几秒的写入会怎样？',
  },
  { en: 'The order is', zh: '所用命令' },
  [
    [
      { en: 'REPLICAOF, one server after the other', zh: '逐台执行 REPLICAOF' },
      {},
      [...at(8, type(A1, 'REPLICAOF NO ONE', 1)), ...at(10, ...FOLLOW_A1)],
    ],
    [
      { en: 'the same after CLIENT PAUSE', zh: '先执行 CLIENT PAUSE 再做同样的事' },
      {},
      [
        ...at(8, type(A, 'CLIENT PAUSE 10000 WRITE')),
        ...at(9, type(A1, 'REPLICAOF NO ONE', 1)),
        ...at(11, ...FOLLOW_A1),
      ],
    ],
    [
      { en: 'FAILOVER', zh: 'FAILOVER' },
      {},
      at(8, type(A, `FAILOVER TO ${addressOf(A1)} TIMEOUT 5000`)),
    ],
  ],
);

/** Four seconds alone, then it is dead and replaced. */
const ALONE_AND_DEAD = [
  ...at(8, cut([A], [A1, A2])),
  ...at(12, ...kill(A), HEAL),
  ...at(13, type(A1, 'REPLICAOF NO ONE', 1), type(A2, `REPLICAOF ${addressOf(A1)}`, 2)),
];

export const ASK_THE_COPIES = scenario(
  'askTheCopies',
  {
    en: 'From 8 s on A reaches no replica, at 12 s it dies, and A/1 takes over. How many writes that got an OK are lost?',
    zh: '从第 8 秒起 A 联系不到任何副本，第 12 秒它死亡，由 A/1 接替。多少得到 OK 的写入会丢失？',
  },
  { en: 'Clients', zh: '客户端' },
  [
    [{ en: 'trust the OK', zh: '相信 OK' }, {}, ALONE_AND_DEAD],
    [
      { en: 'are refused without a replica heard of in 1 s', zh: '1 秒内没有副本应答就被拒绝' },
      { config: { 'min-replicas-to-write': '1', 'min-replicas-max-lag': '1' } },
      ALONE_AND_DEAD,
    ],
    [{ en: 'ask by WAIT 1', zh: '用 WAIT 1 确认' }, { workload: { waitMs: 200 } }, ALONE_AND_DEAD],
  ],
);

const WATCHDOG = [...at(8, ...kill(A)), ...at(8.5, ...restart(A))];

export const WATCHDOG_WIPE = scenario(
  'watchdogWipe',
  {
    en: 'A dies at 8 s, and half a second later a watchdog has started it again. Two replicas have all the data: is it safe?',
    zh: 'A 在第 8 秒死亡，半秒后看门狗把它重新启动。两个副本都有全部数据：安全吗？',
  },
  { en: 'A keeps', zh: 'A 保存' },
  [
    [{ en: 'nothing on its disk', zh: '磁盘上什么都不留' }, { config: { save: '' } }, WATCHDOG],
    [
      { en: 'an append-only file', zh: 'AOF 文件' },
      { config: { save: '', appendonly: 'yes' } },
      WATCHDOG,
    ],
  ],
);

/** Before the kernel writes back by itself, which takes it half a minute. */
const POWER_CUT = [
  ...at(12.5, { type: 'host.powerCut', node: A }),
  ...at(14, { type: 'host.powerOn', node: A }),
];

export const POWER_AND_FSYNC = scenario(
  'powerAndFsync',
  {
    en: 'A writes every change to its append-only file. At 12.5 s its power fails, at 14 s it is back. What of the writes that got an OK is in that file? The Persistence tab shows it beforehand.',
    zh: 'A 把每次修改写入 AOF 文件。第 12.5 秒断电，第 14 秒恢复。得到 OK 的写入有多少在文件里？“持久化”面板事先就能看到。',
  },
  { en: 'appendfsync', zh: 'appendfsync' },
  (['no', 'everysec', 'always'] as const).map((policy) => [
    { en: policy, zh: policy },
    { config: { save: '', appendonly: 'yes', appendfsync: policy } },
    POWER_CUT,
  ]),
);

const MIDDLE_DIES = at(10, ...kill(A1));

export const CHAIN = scenario(
  'chain',
  {
    en: 'A/1 dies at 10 s. It is one replica of two; what about the other one?',
    zh: 'A/1 在第 10 秒死亡。它是两个副本之一，另一个怎么样？',
  },
  { en: 'A/2 follows', zh: 'A/2 跟随' },
  [
    [
      { en: 'A/1', zh: 'A/1' },
      {},
      [...at(5, type(A2, `REPLICAOF ${addressOf(A1)}`, 2)), ...MIDDLE_DIES],
    ],
    [{ en: 'A', zh: 'A' }, {}, MIDDLE_DIES],
  ],
);
