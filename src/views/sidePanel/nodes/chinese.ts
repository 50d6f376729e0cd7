import type { Translated } from '../../../i18n/Translated.ts';
import type { english } from './english.ts';

export const chinese: Translated<typeof english> = {
  tab: '节点',
  sentinels: '哨兵',
  slots: '{{count}} 个槽',
  keys_other: '{{count}} 个键',
  noMaster: '不可用',
  owners: '{{count}} 个主节点争夺槽',
  noLink: '无连接',
  refuses: '拒绝写入',
  starting: '启动中',
  clientsFail: '客户端报错',
  selectShard: '选中分片 {{letter}} 的所有节点',
  empty: '开始模拟后，分片会显示在这里。',
  wide_other: '{{count}} 个节点',
  add: '添加服务器',
  addWhy: '在独立的机器上启动一台空服务器，并用 CLUSTER MEET 将它加入集群',
  addReplicaWhy:
    '在独立的机器上启动一台空服务器，作为所选分片主节点的副本。未选择分片时，使用副本最少的主节点',
  addSentinel: '添加哨兵',
  addSentinelWhy: '启动一个哨兵，监控相同的主节点，并自动发现其他哨兵',
  messages: '{{count}} 条消息/秒',
  ops: '{{count}} 次操作/秒',
  lag: '延迟 {{bytes}}',
};
