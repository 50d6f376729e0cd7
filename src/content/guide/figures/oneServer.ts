import type { Lesson } from '../../../model/formats/lessons/Lesson.ts';
import { both, action, kill } from '../figureSteps.ts';

const ALONE = { kind: 'replication', replicas: 0, workload: { clients: 0 } } as const;
const ORDER = 'SET order:1040 paid';
const LATER_ORDER = 'SET order:1041 paid';
/** The first write starts the fsync of its second, so the next write stays in the page cache. */
const TWO_ORDERS = [`8.1 A> ${ORDER}`, `8.2 A> ${LATER_ORDER}`];
const POWER_OFF = action('Cut the power', '断电', 'power off A');

const MEMORY_ONLY: Lesson = {
  name: 'memory-only',
  title: both('A crash with the default settings', '默认配置下的崩溃'),
  world: ALONE,
  script: [`3 A> ${ORDER}`],
  opensAtS: 13,
  steps: [
    {
      shows: ['console', 'keys'],
      text: both(
        'A replied OK ten seconds ago. The order is in its memory.',
        'A 在十秒前返回了 OK。订单保存在它的内存里。',
      ),
      ...action('Kill and restart A', '终止并重启 A', 'kill A for 1 s'),
    },
    {
      waitsS: 1.5,
      text: both(
        'A is running again, but it found no data file to load. The order is lost.',
        'A 已重新运行，但没有找到可加载的数据文件。订单丢失了。',
      ),
    },
  ],
  goal: { metric: 'lostWrites', atLeast: 1, atMost: 1 },
};

const LAST_SNAPSHOT: Lesson = {
  name: 'last-snapshot',
  title: both('What a snapshot saves', '快照保存了什么'),
  world: ALONE,
  script: [`3 A> ${ORDER}`, '4 A> BGSAVE', `6 A> ${LATER_ORDER}`],
  opensAtS: 7,
  steps: [
    {
      shows: ['console', 'keys', 'disk'],
      text: both(
        'A took a snapshot between the two orders, so only the first is on its disk.',
        'A 在两笔订单之间生成了快照，所以磁盘上只有第一笔。',
      ),
      ...action('Kill and restart A', '终止并重启 A', 'kill A for 1 s'),
    },
    {
      waitsS: 1.5,
      text: both(
        'A has loaded the snapshot. The second order is lost.',
        'A 加载了快照，第二笔订单丢失了。',
      ),
    },
  ],
  goal: { metric: 'lostWrites', atLeast: 1, atMost: 1 },
};

const PROCESS_CRASH: Lesson = {
  name: 'process-crash',
  title: both('An AOF after a crash of the process', '进程崩溃后的 AOF'),
  world: { ...ALONE, config: { appendonly: 'yes' } },
  script: TWO_ORDERS,
  opensAtS: 8.3,
  steps: [
    {
      shows: ['console', 'keys', 'disk'],
      text: both(
        'The second order is in the kernel’s page cache, but not yet on the disk.',
        '第二笔订单已在内核的页缓存中，但还没有落盘。',
      ),
      ...kill('A'),
    },
    {
      waitsS: 0.1,
      text: both(
        'The process has ended, but the kernel still has the whole file.',
        '进程已经结束，但内核中的文件仍然完整。',
      ),
      ...action('Restart A', '重启 A', 'restart A'),
    },
    {
      waitsS: 1,
      text: both('A has replayed its AOF, and has both orders.', 'A 重放了 AOF，两笔订单都在。'),
    },
  ],
  goal: { metric: 'lostWrites', atMost: 0 },
};

const POWER_FAILURE: Lesson = {
  name: 'power-failure',
  title: both('An AOF after a power failure', '断电后的 AOF'),
  world: { ...ALONE, config: { appendonly: 'yes' } },
  script: TWO_ORDERS,
  opensAtS: 8.3,
  steps: [
    {
      shows: ['console', 'keys', 'disk'],
      text: both('appendfsync'),
      actions: ['everysec', 'always'].map((appendfsync) => ({
        text: both(appendfsync),
        world: { config: { appendfsync } },
      })),
    },
    {
      text: both(
        'A has acknowledged both orders. The last column shows what has reached the disk.',
        'A 对两笔订单都返回了 OK。最后一列是已经落盘的内容。',
      ),
      ...POWER_OFF,
    },
    {
      waits: { metric: 'lostWrites', atLeast: 1 },
      waitsS: 0.5,
      text: both(
        'The power failure erased the page cache. The second order is lost.',
        '断电清空了页缓存，第二笔订单丢失了。',
      ),
      orElse: both(
        'No order is lost, because each reached the disk before its OK.',
        '没有订单丢失，因为每笔订单都在返回 OK 之前落盘了。',
      ),
    },
  ],
  goal: { metric: 'lostWrites', atLeast: 1, atMost: 1 },
};

export const ONE_SERVER: readonly Lesson[] = [
  MEMORY_ONLY,
  LAST_SNAPSHOT,
  PROCESS_CRASH,
  POWER_FAILURE,
];
