import type { Figure } from '../../../model/formats/figures/Figure.ts';
import { both } from '../figureSteps.ts';
import { answerFigure, answerFigureWith, step } from './answerFigure.ts';

const TWO_CLIENTS = {
  kind: 'sentinel',
  replicas: 1,
  workload: { clients: 2, instances: 2, ratePerSecond: 8, readPercent: 0 },
} as const;
const PARTITION = ['cut A, client 1 from all'];
const HEALTHY = step(
  ['Healthy', '正常'],
  ['Two clients write to the master A.', '两个客户端向主节点 A 写入。'],
);
const HEAL = {
  commands: ['heal'],
  waits: {
    all: [
      { event: 'repl.loaded', node: 'A' },
      { metric: 'lostWrites', atLeast: 1 },
    ],
  },
} as const;

const SPLIT_BRAIN = answerFigure('split-brain', {
  world: TWO_CLIENTS,
  opensAtS: 8,
  shows: ['A', 'A/1', 'clients', 'writes'],
  steps: [
    HEALTHY,
    step(
      ['Partition', '网络分区'],
      [
        'A partition separates A and one client from A/1 and the Sentinels.',
        '网络分区把 A 和一个客户端与 A/1、哨兵隔开了。',
      ],
      {
        commands: PARTITION,
        waitsS: 1,
      },
    ),
    step(
      ['Two masters', '两个主节点'],
      [
        'The Sentinels have promoted A/1, but they cannot tell A. Both accept writes.',
        '哨兵提升了 A/1，却无法通知 A。两个节点都在接受写入。',
      ],
      {
        waitsS: 6,
      },
    ),
    step(
      ['Healed', '网络恢复'],
      [
        'Two masters accept writes for the same keys. When the partition healed, A discarded {lostWrites} of them.',
        '脑裂就是两个主节点同时接受同一批键的写入。网络恢复后，A 丢弃了 {lostWrites} 次写入。',
      ],
      HEAL,
    ),
  ],
});

const LIMIT_SPLIT_BRAIN = answerFigureWith(
  'limit-split-brain',
  { label: both('min-replicas-to-write'), values: [0, 1], initial: 1 },
  (count) => ({
    world: { ...TWO_CLIENTS, replicas: 2, config: { 'min-replicas-to-write': `${count}` } },
    opensAtS: 8,
    shows: ['A', 'A/1', 'A/2', 'clients', 'writes'],
    steps: [
      HEALTHY,
      step(
        ['Two masters', '两个主节点'],
        [
          'A is cut off, and a replica is promoted. Both accept writes.',
          'A 被隔离，一个从节点被提升。两个节点都在接受写入。',
        ],
        {
          commands: PARTITION,
          waitsS: 7,
        },
      ),
      step(
        ['After 30 s', '30 s 后'],
        count === 1
          ? [
              'A has rejected writes since its replicas fell silent for 10 s.',
              '从节点 10 s 没有回应之后，A 就开始拒绝写入。',
            ]
          : [
              'A still accepts writes that no replica receives.',
              'A 仍在接受写入，而没有任何从节点收到它们。',
            ],
        { waitsS: 23 },
      ),
      step(
        ['Healed', '网络恢复'],
        count === 1
          ? [
              'No. The setting only limits the loss: the {lostWrites} writes that A accepted before it stopped are lost.',
              '不能。这个配置只能限制损失：A 停止之前接受的 {lostWrites} 次写入仍然丢失了。',
            ]
          : [
              'No. Without the setting, A accepted writes throughout, and all {lostWrites} are lost.',
              '不能。没有这个配置时，A 一直在接受写入，{lostWrites} 次写入全部丢失。',
            ],
        HEAL,
      ),
    ],
  }),
);

export const PARTITION_ANSWERS: readonly Figure[] = [SPLIT_BRAIN, LIMIT_SPLIT_BRAIN];
