import type { Translated } from '../../../../text/i18n/Translated.ts';
import type { english } from './english.ts';

export const chinese: Translated<typeof english> = {
  tab: '总览',
  subject: '卡片内容',
  subject_automatic: '自动选择卡片内容',
  subject_writes: '显示复制和故障转移',
  subject_keys: '显示键和值',
  subject_load: '显示 CPU 和内存',
  nodeTimeout: '节点超时',
  nodeTimeoutHelp: '设置所有节点的 cluster-node-timeout。',
  downAfter: '哨兵超时',
  downAfterHelp: '设置所有哨兵的 down-after-milliseconds。',
  delay: '复制链路延迟',
  delayHelp: '每次写入先在主节点的输出缓冲区中等待这么久，再发给从节点。',
};
