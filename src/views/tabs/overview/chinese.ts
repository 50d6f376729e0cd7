import type { Translated } from '../../../i18n/Translated.ts';
import type { english } from './english.ts';

export const chinese: Translated<typeof english> = {
  tab: '总览',
  sliders: '调节参数',
  nodeTimeout: '节点超时',
  nodeTimeoutHelp: '设置所有节点的 cluster-node-timeout。',
  downAfter: '哨兵超时',
  downAfterHelp: '设置所有哨兵的 down-after-milliseconds。',
  delay: '复制链路延迟',
  delayHelp: '每次写入先在主节点的输出缓冲区中等待这么久，再发给副本。',
  writeRate: '写入速率',
  writeRateHelp: '所有客户端每秒尝试发送的写入总数。',
  perSecond: '{{rate}}/s',
};
