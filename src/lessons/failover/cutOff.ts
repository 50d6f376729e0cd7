import type { Lesson } from '../../formats/lessons/Lesson.ts';

export const CUT_OFF: Lesson = {
  name: 'cut-off',
  title: {
    en: 'What does a partitioned master do?',
    zh: '网络分区时，主节点会怎么做？',
  },
  world: {},
  opensAtS: 8,
  steps: [
    {
      text: {
        en: 'A network partition will cut A off from the other nodes, but not from its clients.',
        zh: '即将发生网络分区：A 连不上其他节点，客户端却仍能连上它。',
      },
      prediction: {
        question: { en: 'What happens to new writes at A?', zh: '新写入 A 的数据会怎样？' },
        options: [
          {
            text: { en: 'rejected at once', zh: '立即拒绝' },
            isTrue: { figure: 'unreplicated', atMost: 0 },
          },
          {
            text: { en: 'accepted for a while', zh: '先接受一阵' },
            isTrue: { figure: 'unreplicated', atLeast: 1 },
          },
          {
            text: { en: 'forwarded to A/1', zh: '转发给 A/1' },
            isTrue: { event: 'client.redirected', node: 'A' },
          },
        ],
      },
      actions: [
        {
          text: { en: 'Partition A', zh: '隔离 A' },
          commands: ['cut A from all'],
          solves: true,
        },
      ],
    },
    {
      text: {
        en: 'Until A detects the partition, it replies OK to every write. No replica receives them.',
        zh: 'A 发现网络分区之前，对每次写入都返回 OK，但副本收不到。',
      },
    },
    {
      waits: { event: 'cluster.state', node: 'A', facts: { state: 'fail' } },
      reveals: true,
      text: {
        en: 'After {elapsed}, A detects the partition. From now on, A rejects commands.',
        zh: '{elapsed} 后 A 发现了网络分区。从现在起，A 拒绝命令。',
      },
    },
    {
      waits: { event: 'failover.started' },
      text: {
        en: 'The other masters agree that A has failed. Its replica A/1 asks for their votes.',
        zh: '其他主节点认定 A 故障，它的副本 A/1 请求投票。',
      },
    },
    {
      waits: { event: 'failover.won' },
      text: {
        en: 'A/1 is elected without those writes. A still thinks it is the master: split brain.',
        zh: 'A/1 当选，但缺少那些写入。A 仍自认为是主节点：这就是脑裂。',
      },
      actions: [
        { text: { en: 'Heal the network', zh: '修复网络' }, commands: ['heal'], solves: true },
      ],
    },
    {
      waits: { figure: 'lost', atLeast: 1 },
      compare: 'WAIT 1 500',
      text: {
        en: 'A now replicates from A/1 and discards its own data: {lost} acknowledged writes are lost.',
        zh: 'A 改为从 A/1 复制，丢弃原有数据：{lost} 次已确认的写入丢失。',
      },
    },
    {
      again: ['8 cut A from all', '15.5 heal'],
      look: 'console',
      text: {
        en: 'A is partitioned again. Run one command on A now, so that no writes are lost.',
        zh: 'A 又被隔离了。请立刻在 A 上执行一条命令，避免丢失写入。',
      },
      actions: [
        {
          text: { en: 'check: WAIT 1 1000', zh: '等待副本：WAIT 1 1000' },
          commands: ['A> WAIT 1 1000'],
        },
        {
          text: {
            en: 'require replicas: min-replicas-to-write 2',
            zh: '要求两个副本：min-replicas-to-write 2',
          },
          commands: ['A> CONFIG SET min-replicas-to-write 2'],
          solves: true,
        },
        { text: { en: 'save to disk: BGSAVE', zh: '存盘：BGSAVE' }, commands: ['A> BGSAVE'] },
      ],
    },
    {
      waits: { reply: 'A', like: '(integer)' },
      joins: true,
      look: 'console',
      waitsS: 1.1,
      text: {
        en: 'WAIT returns {reply}, but it covers only your own writes, not those of other clients.',
        zh: 'WAIT 返回 {reply}，但它只确认你自己的写入，不管其他客户端的写入。',
      },
      orElse: {
        en: 'A replies “{reply}”. Now see what is left after the partition heals.',
        zh: 'A 返回“{reply}”。看看网络恢复后还剩下什么。',
      },
    },
    {
      waits: { figure: 'lost', atLeast: 1 },
      look: 'console',
      waitsS: 22,
      text: {
        en: '{lost} writes from the clients are lost, although A replied OK.',
        zh: '尽管 A 返回了 OK，客户端仍有 {lost} 次写入丢失。',
      },
      orElse: {
        en: 'No writes are lost: A required two replicas, had only one, and rejected every write.',
        zh: '没有写入丢失：A 要求两个副本，却只有一个，所以拒绝了所有写入。',
      },
    },
  ],
  knows: {
    en: 'A partitioned master accepts writes until it detects the partition. After a failover, those writes are lost.',
    zh: '被隔离的主节点在发现网络分区之前仍接受写入。一旦发生故障转移，这些写入就会丢失。',
  },
  goal: {
    all: [
      { figure: 'lost', atMost: 0 },
      { figure: 'acked', atLeast: 3_500 },
    ],
  },
  idle: { figure: 'lost', atMost: 0 },
};
