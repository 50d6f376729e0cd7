import type { Figure } from '../../../model/formats/figures/Figure.ts';
import { both, logged } from '../figureSteps.ts';
import { answerFigure, answerFigureWith, CRASH, step } from './answerFigure.ts';

const MONITORED = { kind: 'sentinel', replicas: 1 } as const;
const HEALTHY = step(
  ['Healthy', '正常'],
  [
    'Three Sentinels monitor the master A, with a quorum of 2.',
    '三个哨兵监控着主节点 A，法定人数是 2。',
  ],
);

const SDOWN_AND_ODOWN = answerFigure('sdown-and-odown', {
  world: MONITORED,
  opensAtS: 8,
  shows: ['opinions'],
  steps: [
    HEALTHY,
    step(
      CRASH,
      [
        'A has stopped replying, and the timeout of each Sentinel runs.',
        'A 不再回复，每个哨兵的超时都在计时。',
      ],
      {
        commands: ['kill A'],
        waitsS: 1,
      },
    ),
    step(
      ['SDOWN', '主观下线'],
      [
        'The first timeout has expired. That Sentinel marks A as SDOWN, and asks the others.',
        '第一个哨兵超时了。它把 A 标记为主观下线，并询问其他哨兵。',
      ],
      {
        waits: logged('+sdown'),
      },
    ),
    step(
      ['ODOWN', '客观下线'],
      [
        'SDOWN is the suspicion of one Sentinel. ODOWN means that a quorum agrees, which starts a failover.',
        '主观下线是单个哨兵的怀疑。客观下线表示同意的哨兵达到法定人数，故障转移由此开始。',
      ],
      { waits: logged('+odown') },
    ),
  ],
});

const ONE_SENTINEL = answerFigureWith(
  'one-sentinel',
  { label: both('Sentinels that lose contact', '失去联系的哨兵数'), values: [1, 2], initial: 1 },
  (count) => ({
    world: MONITORED,
    opensAtS: 8,
    shows: ['mesh'],
    steps: [
      HEALTHY,
      step(
        ['SDOWN', '主观下线'],
        [
          'A is running, but a Sentinel cannot reach it, and marks it as SDOWN.',
          'A 仍在运行，但有哨兵联系不上它，于是把它标记为主观下线。',
        ],
        {
          commands: [count === 1 ? 'cut S1 from A' : 'cut S1, S2 from A'],
          waits: logged('+sdown'),
        },
      ),
      step(
        ['Ten seconds later', '十秒后'],
        count === 1
          ? [
              'No. S1 alone is not a quorum, so no failover has started, and A is still the master.',
              '不能。仅 S1 一个达不到法定人数，故障转移没有开始，A 仍是主节点。',
            ]
          : [
              'No. It took two Sentinels, which is the quorum, to start this failover to A/1.',
              '不能。两个哨兵达到了法定人数，才发起了这次到 A/1 的故障转移。',
            ],
        { waitsS: 10 },
      ),
    ],
  }),
);

const SENTINEL_LEADER = answerFigure('sentinel-leader', {
  world: MONITORED,
  script: ['8 kill A'],
  opensAtS: 9,
  shows: ['mesh'],
  steps: [
    step(
      ['A is down', 'A 已宕机'],
      [
        'A has crashed, and the Sentinels are about to detect that.',
        'A 宕机了，哨兵即将发现这一点。',
      ],
    ),
    step(
      ['Request', '请求投票'],
      [
        'A Sentinel that sees A as ODOWN asks the others for their votes.',
        '判定 A 客观下线的哨兵向其他哨兵请求投票。',
      ],
      {
        waits: logged('+try-failover'),
        stopsAt: 'vote-request',
      },
    ),
    step(
      ['Votes', '投票'],
      [
        'Each Sentinel votes once, for the first candidate that asks.',
        '每个哨兵只投一票，投给最先来请求的候选者。',
      ],
      {
        waits: logged('+elected-leader'),
        stopsAt: 'vote',
      },
    ),
    step(
      ['Leader', '领导者'],
      [
        'The candidate with the votes of a majority is the leader. It has promoted A/1.',
        '获得多数选票的候选者成为领导者。它已经提升了 A/1。',
      ],
      { waits: logged('+promoted-slave') },
    ),
  ],
});

const SENTINEL_RAFT = answerFigure('sentinel-raft', {
  world: MONITORED,
  script: ['8 kill A'],
  opensAtS: 9,
  shows: ['mesh'],
  steps: [
    step(
      ['A is down', 'A 已宕机'],
      ['A has crashed, so the Sentinels will need a leader.', 'A 宕机了，哨兵需要选出一个领导者。'],
    ),
    step(
      ['Election', '选举'],
      ['As in Raft, a majority has elected the leader.', '和 Raft 一样，领导者由多数哨兵选出。'],
      {
        waits: logged('+elected-leader'),
      },
    ),
    step(
      ['Links cut', '链路断开'],
      ['Now the Sentinels can no longer reach each other.', '现在，哨兵之间无法互相连接。'],
      {
        commands: ['cut S1 from S2, S3', 'cut S2 from S3'],
        waitsS: 0.01,
      },
    ),
    step(
      ['Promotion', '提升'],
      [
        'No. Only the election resembles Raft. The leader promoted A/1 alone, without any further vote.',
        '不是。只有选举与 Raft 相似。领导者独自提升了 A/1，没有再经过任何投票。',
      ],
      { waits: logged('+promoted-slave') },
    ),
  ],
});

const THREE_SENTINELS = answerFigureWith(
  'three-sentinels',
  { label: both('Sentinels', '哨兵数量'), values: [2, 3], initial: 2 },
  (count) => ({
    world: { ...MONITORED, sentinels: { count, quorum: count - 1 } },
    opensAtS: 8,
    shows: ['clients', 'opinions'],
    steps: [
      step(
        ['Healthy', '正常'],
        [
          `A has ${count} Sentinels, and a failover needs a majority of them.`,
          `${count} 个哨兵监控着 A。故障转移需要其中的多数同意。`,
        ],
      ),
      step(
        ['A and S1 crash', 'A 和 S1 宕机'],
        [
          'A and S1 have crashed together, as they would on one machine.',
          'A 和 S1 同时宕机，就像它们在同一台机器上那样。',
        ],
        {
          commands: ['kill A, S1'],
          waitsS: 1,
        },
      ),
      step(
        ['Ten seconds later', '十秒后'],
        count === 2
          ? [
              'Three. One Sentinel of two is not a majority, so A/1 is not promoted, and writes keep failing.',
              '三个。两个哨兵中剩下的一个不构成多数，A/1 没有被提升，写入持续失败。',
            ]
          : [
              'Three. The two that are left are a majority, and they have promoted A/1.',
              '三个。剩下的两个哨兵构成多数，它们提升了 A/1。',
            ],
        { waitsS: 10 },
      ),
    ],
  }),
);

export const QUORUM_ANSWERS: readonly Figure[] = [
  SDOWN_AND_ODOWN,
  ONE_SENTINEL,
  SENTINEL_LEADER,
  SENTINEL_RAFT,
  THREE_SENTINELS,
];
