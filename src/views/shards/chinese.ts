import type { Translated } from '../../i18n/Translated.ts';
import type { english } from './english.ts';

export const chinese: Translated<typeof english> = {
  tab: '节点',
  sentinels: 'Sentinel',
  slots: '{{count}} 个槽',
  keys_other: '{{count}} 个键',
  noMaster: '无人服务',
  owners: '{{count}} 个节点都声称拥有',
  noLink: '无连接',
  refuses: '拒绝写入',
  clientsFail: '客户端失败',
  selectShard: '选中分片 {{letter}} 的所有节点',
  empty: '打开一次运行后，分片会显示在这里。',
  wide_other: '{{count}} 个节点',
  add: '添加服务器',
  addWhy: '它在自己的机器上以空数据启动，并通过 CLUSTER MEET 介绍给其他节点',
  addReplicaWhy:
    '它在自己的机器上以空数据启动，并复制所选分片的主节点；未选择时，复制副本最少的主节点',
  addSentinel: '添加 Sentinel',
  addSentinelWhy: '它会得知其他 Sentinel 监视的主节点，并自行找到它们',
  messages: '{{count}} 条消息/秒',
  ops: '{{count}} 次操作/秒',
  lag: '延迟 {{bytes}}',
};
