import type { Lesson } from '../../../model/formats/lessons/Lesson.ts';
import type { Claim } from '../../../model/protocol/claims/Claim.ts';
import { both, action, CLIENTS_RECOVERED, kill, logged } from '../figureSteps.ts';

const MONITORED = { kind: 'sentinel', replicas: 1 } as const;

/** Each of the three Sentinels has discovered the other two. */
const ALL_DISCOVERED: Claim = { event: 'sentinel.event', facts: { event: '+sentinel' }, times: 6 };

const SENTINEL_DISCOVERY: Lesson = {
  name: 'sentinel-discovery',
  title: both('Sentinels discover each other', '哨兵发现彼此'),
  world: MONITORED,
  opensAtS: 1.5,
  steps: [
    {
      shows: ['mesh'],
      text: both(
        'Three Sentinels have just started. Each monitors the servers, but knows no other Sentinel.',
        '三个哨兵刚刚启动。它们都在监控服务器，但还不知道其他哨兵。',
      ),
      ...action('Wait for a hello', '等待 hello 消息'),
    },
    {
      waits: logged('+sentinel'),
      stopsAt: 'hello',
      text: both(
        'One Sentinel has published a hello on both servers, which pass it on to the other two.',
        '一个哨兵在两台服务器上发布了 hello，服务器把它转发给另外两个哨兵。',
      ),
    },
    {
      waitsS: 0.5,
      text: both(
        'Every Sentinel has published a hello, so each now knows the other two.',
        '每个哨兵都发布了 hello，所以它们都知道了另外两个哨兵。',
      ),
    },
  ],
  goal: ALL_DISCOVERED,
};

const ONE_SENTINEL: Lesson = {
  name: 'one-sentinel',
  title: both('One Sentinel loses contact', '一个哨兵连不上主节点'),
  world: MONITORED,
  opensAtS: 8,
  steps: [
    {
      shows: ['mesh'],
      text: both(
        'Three Sentinels monitor A, with a quorum of 2.',
        '三个哨兵监控着 A，法定人数为 2。',
      ),
      ...action('Cut S1 off from A', '断开 S1 与 A', 'cut S1 from A'),
    },
    {
      waits: logged('+sdown'),
      stopsAt: 'down-query',
      text: both(
        'S1 gets no reply, and marks A as SDOWN. It asks the other Sentinels what they see.',
        'S1 收不到回复，把 A 标记为 SDOWN，并询问其他哨兵的判断。',
      ),
    },
    {
      waitsS: 10,
      text: both(
        'S2 and S3 still reach A, so there is no quorum and no failover. The clients noticed nothing.',
        'S2 和 S3 仍能连上 A，达不到法定人数，因此没有故障转移。客户端未受影响。',
      ),
    },
  ],
  goal: { not: { any: [logged('+odown'), { event: 'client.failing' }] } },
};

const SENTINEL_FAILOVER: Lesson = {
  name: 'sentinel-failover',
  title: both('A failover by Sentinel', '哨兵执行的故障转移'),
  world: MONITORED,
  opensAtS: 8,
  steps: [
    {
      shows: ['clients', 'opinions'],
      text: both('down-after-milliseconds'),
      actions: [2_000, 5_000, 10_000, 30_000].map((downAfterMs) => ({
        text: both(String(downAfterMs)),
        world: { sentinels: { downAfterMs } },
        ...(downAfterMs === 5_000 && { solves: true }),
      })),
    },
    {
      text: both(
        'The clients asked a Sentinel for the master’s address, and write to A.',
        '客户端向哨兵查询了主节点的地址，正在向 A 写入。',
      ),
      ...kill('A'),
    },
    {
      waitsS: 0.1,
      text: both(
        'Writes fail. Each Sentinel waits for a reply from A until its timeout expires.',
        '写入开始失败。每个哨兵都在等待 A 的回复，直到超时。',
      ),
    },
    {
      shows: ['mesh'],
      waits: logged('+odown'),
      stopsAt: 'vote',
      text: both(
        'A quorum agrees that A is down (ODOWN). The Sentinels elect a leader, which promotes A/1.',
        '认定 A 下线的哨兵达到法定人数（ODOWN）。哨兵选出领导者，由它提升 A/1。',
      ),
    },
    {
      shows: ['clients', 'opinions'],
      waits: CLIENTS_RECOVERED,
      text: both(
        'The clients have found the new master. They could not write for {lastFailoverOutageS}.',
        '客户端找到了新的主节点。写入中断了 {lastFailoverOutageS}。',
      ),
    },
  ],
  goal: { metric: 'completedFailovers', atLeast: 1 },
};

const SENTINEL_MAJORITY: Lesson = {
  name: 'sentinel-majority',
  title: both('A quorum without a majority', '达到法定人数，却不够多数'),
  world: { ...MONITORED, sentinels: { quorum: 1 } },
  opensAtS: 12,
  steps: [
    {
      shows: ['mesh'],
      text: both('Running Sentinels', '运行中的哨兵'),
      actions: [
        { text: both('1 of 3', '1 个（共 3 个）'), script: ['8 kill S1, S2'] },
        { text: both('2 of 3', '2 个（共 3 个）'), script: ['8 kill S1'] },
      ],
    },
    {
      text: both(
        'The quorum is 1, so a single Sentinel can mark A as ODOWN.',
        '法定人数为 1，所以单个哨兵就能把 A 标记为 ODOWN。',
      ),
      ...kill('A'),
    },
    {
      waits: logged('+odown'),
      text: both(
        'A is ODOWN. A leader now needs the votes of two of the three Sentinels.',
        'A 已被标记为 ODOWN。成为领导者需要三个哨兵中的两票。',
      ),
    },
    {
      shows: ['clients', 'opinions'],
      waits: CLIENTS_RECOVERED,
      waitsS: 15,
      text: both(
        'Two Sentinels are a majority. Their leader has promoted A/1.',
        '两个哨兵构成多数，它们的领导者提升了 A/1。',
      ),
      orElse: both(
        'S3 has only its own vote. A/1 is not promoted, and writes keep failing.',
        'S3 只有自己的一票。A/1 没有被提升，写入持续失败。',
      ),
    },
  ],
  goal: logged('-failover-abort-not-elected'),
};

export const SENTINEL: readonly Lesson[] = [
  SENTINEL_DISCOVERY,
  ONE_SENTINEL,
  SENTINEL_FAILOVER,
  SENTINEL_MAJORITY,
];
