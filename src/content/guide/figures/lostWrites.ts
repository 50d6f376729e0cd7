import type { Lesson } from '../../../model/formats/lessons/Lesson.ts';
import { both, action, kill, send } from '../figureSteps.ts';

const PAIR = { kind: 'replication', replicas: 1, workload: { clients: 0 } } as const;
const ORDERS = ['7 A> SET order:1040 paid', '8 A> SET order:1041 paid', '9 A> SET order:1042 paid'];

const REPLICATION_DELAY: Lesson = {
  name: 'replication-delay',
  title: both('Writes that the replica does not have yet', '从节点尚未收到的写入'),
  world: PAIR,
  opensAtS: 10.5,
  steps: [
    {
      shows: ['keys', 'lag'],
      text: both('Replication delay', '复制链路延迟'),
      actions: [1, 2, 3, 4].map((delayS) => ({
        text: both(`${delayS} s`),
        script: [`5 delay replication by ${delayS} s`, ...ORDERS],
        ...(delayS === 3 && { solves: true }),
      })),
    },
    {
      text: both(
        'A has replied OK to three orders, one second apart.',
        'A 已对三笔订单返回 OK，每隔一秒一笔。',
      ),
      ...kill('A'),
    },
    {
      waits: { metric: 'lostWrites', atLeast: 1 },
      waitsS: 0.5,
      text: both(
        'A crashed before it had sent every order. The orders that are struck out are lost.',
        'A 还没发完所有订单就崩溃了。带删除线的订单已经丢失。',
      ),
      orElse: both(
        'A/1 had received every order before A crashed, so none is lost.',
        'A 崩溃之前 A/1 已收到所有订单，所以没有丢失。',
      ),
    },
  ],
  goal: { metric: 'lostWrites', atLeast: 2, atMost: 2 },
};

const WAIT_COMMAND: Lesson = {
  name: 'wait-command',
  title: both('What WAIT reports', 'WAIT 的返回值'),
  world: PAIR,
  opensAtS: 6,
  steps: [
    {
      shows: ['console', 'keys', 'lag'],
      text: both('Replication delay', '复制链路延迟'),
      actions: [
        {
          text: both('400 ms'),
          script: ['5 delay replication by 400 ms', '5.9 A> SET order:1040 paid'],
        },
        {
          text: both('3 s'),
          script: ['5 delay replication by 3 s', '5.9 A> SET order:1040 paid'],
          solves: true,
        },
      ],
    },
    {
      text: both(
        'A has replied OK, and A/1 does not have the order yet.',
        'A 已返回 OK，而 A/1 还没有这笔订单。',
      ),
      ...send('A', 'WAIT 1 1000'),
    },
    {
      waits: { reply: 'A', like: '(integer) 1' },
      waitsS: 1.2,
      text: both(
        'WAIT returned 1 as soon as A/1 had confirmed the order.',
        'A/1 一确认收到订单，WAIT 就返回了 1。',
      ),
      orElse: both(
        'WAIT returned 0 after a second. The order is still on A, and only there.',
        '一秒后 WAIT 返回 0。订单仍在 A 上，也只在 A 上。',
      ),
    },
  ],
  goal: { reply: 'A', like: '(integer) 0' },
};

const MIN_REPLICAS: Lesson = {
  name: 'min-replicas',
  title: both('A master without a replica', '失去从节点的主节点'),
  world: PAIR,
  script: ['3 A> SET order:1040 paid', '5 cut A from A/1'],
  opensAtS: 20,
  steps: [
    {
      shows: ['console', 'keys'],
      text: both('min-replicas-to-write'),
      actions: ['0', '1'].map((count) => ({
        text: both(count),
        world: { config: { 'min-replicas-to-write': count } },
        ...(count === '1' && { solves: true }),
      })),
    },
    {
      text: both(
        'A has not heard from its replica for 15 s.',
        'A 已经 15 s 没有收到从节点的消息。',
      ),
      ...send('A', 'SET order:1041 paid'),
    },
    {
      waits: { reply: 'A', like: 'NOREPLICAS' },
      waitsS: 0.1,
      text: both(
        'A rejects the write, so the application knows that the order was not stored.',
        'A 拒绝了写入，应用因此知道订单没有保存。',
      ),
      orElse: both(
        'A replies OK, although no other node has the order.',
        'A 返回了 OK，尽管其他节点都没有这笔订单。',
      ),
    },
  ],
  goal: { reply: 'A', like: 'NOREPLICAS' },
};

const EMPTY_RESTART: Lesson = {
  name: 'empty-restart',
  title: both('A master that restarts with no data', '重启后没有数据的主节点'),
  world: { ...PAIR, config: { save: '' } },
  script: ORDERS,
  opensAtS: 10,
  steps: [
    {
      shows: ['keys', 'lag'],
      text: both('Persistence', '持久化'),
      actions: [
        { text: both('none', '关闭'), world: {} },
        { text: both('AOF'), world: { config: { appendonly: 'yes' } } },
      ],
    },
    {
      text: both('Both nodes have all three orders.', '两个节点都有全部三笔订单。'),
      ...action('Kill and restart A', '终止并重启 A', 'kill A for 0.1 s'),
    },
    {
      waitsS: 0.2,
      text: both(
        'A is back as the master. A/1 reconnects, and replaces its own data with that of A.',
        'A 重启后仍是主节点。A/1 重新连接，并用 A 的数据替换自己的数据。',
      ),
    },
    {
      waits: { all: [{ event: 'repl.loaded' }, { metric: 'lostWrites', atLeast: 1 }] },
      waitsS: 3,
      text: both(
        'A came back empty, and the full sync emptied A/1 too. All {lostWrites} orders are lost.',
        'A 重启后是空的，全量同步又清空了 A/1。{lostWrites} 笔订单全部丢失。',
      ),
      orElse: both(
        'A loaded its AOF first, so both nodes still have the orders.',
        'A 先加载了 AOF，所以两个节点上的订单都还在。',
      ),
    },
  ],
  goal: { metric: 'lostWrites', atLeast: 3, atMost: 3 },
};

export const LOST_WRITES: readonly Lesson[] = [
  REPLICATION_DELAY,
  WAIT_COMMAND,
  MIN_REPLICAS,
  EMPTY_RESTART,
];
