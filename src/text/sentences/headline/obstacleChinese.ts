import type { Translated } from '../../i18n/Translated.ts';
import type { obstacleEnglish } from './obstacleEnglish.ts';

export const obstacleChinese: Translated<typeof obstacleEnglish> = {
  obstacle_alone: '没有其他节点在运行，因此无法发现 {{master}} 的故障，也无法接替它。',
  brief_alone: '没有其他节点在运行',
  obstacle_noReplica_other: '主节点 {{names}} 没有运行中的从节点，集群只能等待其重新加入。',
  obstacle_masterUp_other: '{{names}} 正在运行，集群在等待所有节点确认其状态正常。',
  brief_noReplica: '没有任何从节点在运行',
  obstacle_noMajority: '没有从节点能接替主节点 {{names}}：选举需要 {{votes}}，但{{voters}}。',
  brief_noMajority: '能投票的主节点太少',
  obstacle_apart: '从节点 {{candidate}} 连不上多数主节点，因此无法接替 {{master}}。',
  brief_apart: '没有从节点能连通多数派',
  obstacle_blocked: '从节点 {{candidate}} 无法接替主节点 {{master}}：{{reason}}。',
  brief_blocked: '没有从节点能发起选举',
  obstacle_neverSynced: '从节点 {{candidate}} 未完成同步，无法接替 {{master}}：{{reason}}。',
  brief_neverSynced: '从节点未完成同步',
  obstacle_fewSentinels: '哨兵无法对 {{master}} 执行故障转移：{{reason}}。',
  brief_fewSentinels: '能投票的哨兵太少',
  obstacle_noEligibleReplica:
    '哨兵没有可提升的从节点：从节点 {{ineligible}} 不符合条件，因为{{reason}}。',
  brief_noEligibleReplica: '没有符合条件的从节点',
  obstacle_emptyReplica:
    '{{master}} 的故障转移受阻；强制执行会提升启动后从未同步过的 {{candidate}}。',
  brief_emptyReplica: '哨兵无法行动，且没有已同步的从节点',
  obstacle_unfinished: '哨兵无法完成故障转移：{{reason}}。',
  brief_unfinished: '从节点的提升卡住了',
  obstacle_barred: '哨兵无法对 {{master}} 执行故障转移：{{reason}}。',
  brief_barred: '哨兵无法提升从节点',
  obstacle_retrying:
    '{{sentinel}} 要等满 2 × failover-timeout，其他哨兵也还没有对 {{master}} 发起新的故障转移。',
  brief_retrying: '一个哨兵正在等待重试',
  brief_unwatched: '没有哨兵',
  brief_forgotten: '主节点丢失了文件',
  votes_other: '{{count}} 票',
  voters_zero: '没有主节点能投票',
  voters_other: '只有 {{count}} 个主节点能投票',
  cannotFailOver: '{{names}} 无法故障转移：{{brief}}。',
  obstacle: '{{long}}',
  obstacleShort: '{{short}}',
  blockedAndSplit: '{{master}} 无法故障转移：{{brief}}；{{names}} 都是主节点（脑裂）。',
};
