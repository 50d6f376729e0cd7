import type { Translated } from '../../../i18n/Translated.ts';
import type { english } from './english.ts';

export const chinese: Translated<typeof english> = {
  involved: '相关请求',
  position: '第 {{number}} 次违规，共 {{total}} 次',
  some: '{{total}} 个请求中的 {{count}} 个',
  previous: '上一次违规',
  next: '下一次违规',
  onlyFirst: '仅列出前 {{count}} 次',
  now: '当前状态：{{text}}',
  replay: '回放这次违规',
  request: '请求',
  time: '时间',
  command: '命令',
  node: '节点',
  reply: '回复',
  instance: '客户端 {{number}}',
  row: '请求',
  served: '已完成',
  partly: '部分失败',
  failed: '失败',
  violation: '违规',
};
