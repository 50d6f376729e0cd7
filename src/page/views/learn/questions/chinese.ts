import type { Translated } from '../../../../text/i18n/Translated.ts';
import type { english } from './english.ts';

export const chinese: Translated<typeof english> = {
  ask: '输入你的问题',
  filters: '分类',
  filter_all: '高频问题',
  filter_replication: '主从复制',
  filter_sentinel: '哨兵',
  filter_cluster: '集群',
  filter_persistence: '持久化',
  filter_memory: '内存',
  filter_myths: '常见误解',
  results: '搜索结果',
  passages: '指南和手册中的相关内容',
  client: '客户端',
};
