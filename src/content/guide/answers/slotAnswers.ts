import type { Figure } from '../../../model/formats/figures/Figure.ts';
import type { Claim } from '../../../model/protocol/claims/Claim.ts';
import { both } from '../figureSteps.ts';
import { HALF_MIGRATED_SLOT } from '../halfMigratedSlot.ts';
import { answerFigure, answerFigureWith, step } from './answerFigure.ts';

const MASTERS = { replicas: 0, workload: { clients: 0 } } as const;
const OPERATION_DONE: Claim = { event: 'operation.ended', facts: { state: 'done' } };
/** Long enough for a typed command, its redirect and its reply. */
const REPLY_S = 0.01;

const HASH_SLOTS = answerFigure('hash-slots', {
  world: MASTERS,
  opensAtS: 5,
  shows: ['slots', 'keyslot', 'keys'],
  steps: [
    step(
      ['Slots', '哈希槽'],
      [
        'The masters divide 16\u202f384 slots, and each key hashes to one slot.',
        '各主节点分担 16\u202f384 个槽，每个键经过哈希对应一个槽。',
      ],
    ),
    step(
      ['user:1', 'user:1'],
      [
        'The key user:1 is in slot 10778, so B stores it.',
        '键 user:1 属于槽 10778，所以存放在 B 上。',
      ],
      {
        commands: ['B> SET user:1 Ada'],
        waitsS: REPLY_S,
      },
    ),
    step(
      ['Other keys', '其他键'],
      [
        'The hash of its name selects a slot, and the master that owns this slot stores the key.',
        '键名的哈希值决定它的槽，拥有这个槽的主节点存放这个键。',
      ],
      { commands: ['A> SET user:3 Alan', 'C> SET user:4 Grace'], waitsS: REPLY_S },
    ),
  ],
});

const FORWARDING = answerFigure('forwarding', {
  world: MASTERS,
  script: ['4 B> SET user:1 Ada'],
  opensAtS: 5,
  shows: ['A', 'B', 'console', 'keys'],
  steps: [
    step(
      ['B has the key', '键在 B 上'],
      ['B owns the slot of the key user:1.', '键 user:1 所在的槽属于 B。'],
    ),
    step(
      ['Ask A', '询问 A'],
      [
        'A replies MOVED, with the slot and the address of B.',
        'A 返回 MOVED，其中带有槽号和 B 的地址。',
      ],
      {
        commands: ['A> GET user:1'],
        waits: { reply: 'A', like: 'MOVED' },
      },
    ),
    step(
      ['Ask B', '询问 B'],
      [
        'No. A only named the owner, and the client had to ask B itself.',
        '不会。A 只指出了键在哪个节点，客户端必须自己去问 B。',
      ],
      {
        commands: ['B> GET user:1'],
        waits: { reply: 'B', like: 'Ada' },
      },
    ),
  ],
});

const MOVED_OR_ASK = answerFigure('moved-or-ask', {
  world: MASTERS,
  script: HALF_MIGRATED_SLOT,
  opensAtS: 5,
  shows: ['migration', 'console'],
  steps: [
    step(
      ['Migration', '迁移中'],
      [
        'A slot is migrating from B to C. One of its two keys has moved.',
        '一个槽正从 B 迁往 C。它的两个键中有一个已经迁走。',
      ],
    ),
    step(
      ['MOVED', 'MOVED'],
      [
        'C does not own the slot yet, so it replies MOVED and names B.',
        'C 还不拥有这个槽，所以返回 MOVED，指向 B。',
      ],
      {
        commands: ['C> GET {user:1}:name'],
        waits: { reply: 'C', like: 'MOVED' },
      },
    ),
    step(
      ['ASK', 'ASK'],
      [
        'B owns the slot, but this key has left, so B replies ASK.',
        'B 拥有这个槽，但这个键已经迁走，所以 B 返回 ASK。',
      ],
      { commands: ['B> GET {user:1}:name'], waits: { reply: 'B', like: 'ASK' } },
    ),
    step(
      ['ASKING', 'ASKING'],
      [
        'MOVED names the owner of a slot. ASK sends only one request to the target of a migration.',
        'MOVED 指出槽属于谁。ASK 只把这一次请求引向迁移的目标节点。',
      ],
      { commands: ['C> ASKING', 'C> GET {user:1}:name'], waits: { reply: 'C', like: 'Ada' } },
    ),
  ],
});

const HASH_TAGS = answerFigure('hash-tags', {
  world: MASTERS,
  opensAtS: 5,
  shows: ['B', 'console', 'keys'],
  steps: [
    step(
      ['Two keys', '两个键'],
      [
        'A client wants to store a name and a cart with one MSET.',
        '客户端想用一条 MSET 同时保存姓名和购物车。',
      ],
    ),
    step(
      ['Plain names', '普通键名'],
      [
        'The two keys are in different slots, so B rejects the command.',
        '两个键属于不同的槽，所以 B 拒绝了命令。',
      ],
      {
        commands: ['B> MSET user:1:name Ada user:1:cart 3'],
        waits: { reply: 'B', like: 'CROSSSLOT' },
      },
    ),
    step(
      ['Hash tag', '哈希标签'],
      [
        'Yes, if all keys are in one slot. Only the part in braces is hashed, which puts them there.',
        '支持，但所有键必须在同一个槽中。只有花括号中的部分参与哈希，所以它们同槽。',
      ],
      {
        commands: ['B> MSET {user:1}:name Ada {user:1}:cart 3'],
        waits: { reply: 'B', like: 'OK' },
      },
    ),
  ],
});

const CONSISTENT_HASHING = answerFigure('consistent-hashing', {
  world: MASTERS,
  script: ['4 B> SET user:1 Ada'],
  opensAtS: 5,
  shows: ['B', 'C', 'slots', 'keyslot', 'keys'],
  steps: [
    step(
      ['B has the key', '键在 B 上'],
      [
        'A table names the owner of each slot. The slot of user:1 belongs to B.',
        '每个槽属于谁记录在一张表中。user:1 所在的槽属于 B。',
      ],
    ),
    step(
      ['Slots move', '迁移槽'],
      [
        'An operator moves a chosen range of slots from B to C.',
        '运维人员把选定的一段槽从 B 迁往 C。',
      ],
      {
        commands: ['give slots 9923-10922 to C'],
        waits: { event: 'slot.migrating', facts: { slot: 10_400 } },
      },
    ),
    step(
      ['C has the key', '键在 C 上'],
      [
        'No. It uses fixed hash slots: the key stayed in its slot, and the operator moved that slot to C.',
        '不是。它使用固定的哈希槽：键所在的槽没有变，是运维人员把这个槽迁到了 C。',
      ],
      { waits: OPERATION_DONE },
    ),
  ],
});

const SLOTS_PER_NODE = answerFigure('slots-per-node', {
  world: MASTERS,
  opensAtS: 5,
  shows: ['slots', 'A'],
  steps: [
    step(
      ['3 masters', '3 个主节点'],
      [
        'The bar is all 16\u202f384 slots. Each of 3 masters owns about {slotsPerMaster}.',
        '这一条是全部 16\u202f384 个槽。3 个主节点各有约 {slotsPerMaster} 个。',
      ],
    ),
    step(
      ['8 masters', '8 个主节点'],
      [
        'A cluster of 8 masters has the same slots, and each master owns {slotsPerMaster}.',
        '8 个主节点的集群还是这些槽，每个主节点有 {slotsPerMaster} 个。',
      ],
      { again: [], world: { masters: 8 } },
    ),
    step(
      ['20 masters', '20 个主节点'],
      [
        'No. The total is fixed, not the share. It takes 20 masters for each to own about 800 slots.',
        '不是。固定的是总数，不是份额。有 20 个主节点时，每个才有约 800 个槽。',
      ],
      { again: [], world: { masters: 20 } },
    ),
  ],
});

const RESHARDING = answerFigure('resharding', {
  world: { replicas: 0, emptyNodes: 1, workload: { clients: 4, ratePerSecond: 100 } },
  script: ['2 A> redis-cli --cluster add-node 10.0.0.4:7003 10.0.0.1:7000'],
  opensAtS: 8,
  shows: ['clients'],
  steps: [
    step(
      ['D has joined', 'D 已加入'],
      [
        'D has just joined the cluster. It has no slots yet, and gets no requests.',
        'D 刚加入集群。它还没有槽，也收不到请求。',
      ],
    ),
    step(
      ['Slots move', '迁移槽'],
      ['Slots are moving from A to D, together with their keys.', '槽连同其中的键正从 A 迁往 D。'],
      {
        commands: ['move slots 0-999 to D'],
        waits: { event: 'slot.migrating', facts: { slot: 500 } },
      },
    ),
    step(
      ['D serves', 'D 提供服务'],
      [
        'Yes. The clients followed redirects while the slots moved, and no request failed.',
        '可以。槽迁移的过程中，客户端跟随重定向，没有请求失败。',
      ],
      {
        waits: {
          all: [
            { event: 'slot.migrating', facts: { slot: 999 } },
            { metric: 'runningOperatorJobs', atMost: 0 },
          ],
        },
      },
    ),
  ],
});

const SENTINEL_OR_CLUSTER = answerFigureWith(
  'sentinel-or-cluster',
  {
    label: both('Deployment', '部署方式'),
    values: ['cluster', 'sentinel'],
    initial: 'cluster',
    nameOf: (kind) => (kind === 'cluster' ? both('Cluster', '集群') : both('Sentinel', '哨兵')),
  },
  (kind) => ({
    world: { kind, replicas: 1, workload: { clients: 0 } },
    opensAtS: 5,
    shows: ['keys'],
    steps: [
      step(
        ['No keys', '没有键'],
        [
          'Both deployments can replace a failed master with its replica.',
          '两种部署都能用从节点接替故障的主节点。',
        ],
      ),
      step(
        ['One key', '一个键'],
        [
          'The first key is stored on one master and its replica.',
          '第一个键存放在一个主节点和它的从节点上。',
        ],
        {
          commands: ['A> -c SET user:1 Ada'],
          waitsS: REPLY_S,
        },
      ),
      step(
        ['Three keys', '三个键'],
        kind === 'cluster'
          ? [
              'Cluster divides the keys among several masters. With Sentinel, one master must hold them all.',
              '集群把键分散到多个主节点上。使用哨兵时，所有键都必须放在一个主节点上。',
            ]
          : [
              'With Sentinel, one master holds all keys. Cluster would divide them among several masters.',
              '使用哨兵时，所有键都在一个主节点上。集群则会把它们分散到多个主节点。',
            ],
        { commands: ['A> -c SET user:3 Alan', 'A> -c SET user:4 Grace'], waitsS: REPLY_S },
      ),
    ],
  }),
);

export const SLOT_ANSWERS: readonly Figure[] = [
  HASH_SLOTS,
  FORWARDING,
  MOVED_OR_ASK,
  HASH_TAGS,
  CONSISTENT_HASHING,
  SLOTS_PER_NODE,
  RESHARDING,
  SENTINEL_OR_CLUSTER,
];
