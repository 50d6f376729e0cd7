import type { Translated } from '../../../i18n/Translated.ts';
import type { english } from './english.ts';

export const chinese: Translated<typeof english> = {
  title: '图例',
  master: '主节点的颜色与它的分片和哈希槽相同。',
  replica: '从节点是浅色的，哨兵是灰色的。',
  stopped: '虚线卡片表示节点已宕机：进程已结束或已暂停。',
  partition: '网络分区把两侧的节点隔开。',
  monitor: '细线连接每个哨兵和它监控的主节点。',
  overdue: '此节点正在等待回复。圆环填满时即超时。',
  suspected: '此节点怀疑另一个节点故障（PFAIL 或 SDOWN）。',
  failed: '此节点已知认定另一个节点故障的数量达到法定人数（FAIL 或 ODOWN）。',
  quorum: '琥珀色方格是一个节点已知的故障怀疑数。填到竖线即达到法定人数。',
  votes: '紫色方格是候选者的得票。填到竖线即当选。',
  reach: '灰色方格是被隔离的主节点能连通的主节点数。',
  lacking: '每个方块是下方从节点还没有的一次已确认写入。选择方块可回退到该写入。',
  sent: '主节点已发出这些写入，但从节点尚未执行。',
  merged: '超过 50 次写入会合并成色块。所有方块堆使用同一比例，最大的一堆属于落后最多的从节点。',
  atRisk: '琥珀色斜线方块是有丢失风险、但尚未丢失的写入。',
  lost: '带叉的红色方块是已丢失的写入。它们留在确认过它们的节点旁。',
  only: '一个分片有两个主节点，另一个主节点没有这些写入。',
  followed: '这是你自己的写入，或你选中的写入。',
  sync: '全量同步会沿复制链路填充进度条。',
  buffer: '从节点的输出缓冲区正在接近上限。',
};
