/** The Chinese texts of the metrics. They are not in the catalogue, so that an English page does not load them. */
import type { CatalogueName } from '../../../model/formats/questions/metrics.ts';
import type { ExperimentTexts } from '../../../model/protocol/metrics/Metric.ts';

export const CHINESE_METRICS: Readonly<Record<CatalogueName, ExperimentTexts>> = {
  longestOutageS: { name: '最长中断时间', noun: '中断时间', event: '中断' },
  unnecessaryFailovers: { name: '被替换的存活主节点', noun: '误切换的概率', event: '误切换' },
  lostWrites: { name: '丢失的已确认写入', noun: '丢失的写入数', event: '写入丢失' },
  writesAtRisk: { name: '有风险的已确认写入', noun: '有风险的写入数', event: '有风险的写入' },
  failedOrBlockedWrites: {
    name: '失败或被阻塞的写入',
    noun: '失败或被阻塞的写入数',
    event: '写入失败或被阻塞',
  },
  p99LatencyBeforeMs: {
    name: '故障前的 p99 延迟',
    noun: '故障发生前的 p99 延迟',
    event: '故障前的延迟数据',
  },
  p99LatencyWorstMs: { name: 'p99 延迟峰值', noun: 'p99 延迟峰值', event: '故障后的延迟数据' },
  failedCommands: { name: '客户端错误数', noun: '客户端错误的数量', event: '客户端错误' },
  redirects: { name: '重定向', noun: '重定向次数', event: '重定向' },
  migrationTimeS: { name: '槽迁移耗时', noun: '槽迁移所需的时间', event: '槽迁移' },
  servedPerSecond: { name: '每秒成功的请求', noun: '每秒成功的请求数', event: '得到处理的请求' },
  unservedPercent: { name: '未成功的请求', noun: '未成功请求的占比', event: '请求未成功的情况' },
  hitRatePercent: { name: '命中率', noun: '命中率', event: '缓存命中' },
  missRatePercent: { name: '未命中率', noun: '未命中率', event: '缓存未命中' },
  evictedKeys: { name: '被淘汰的键', noun: '被淘汰的键数', event: '键被淘汰' },
  staleReads: { name: '读到旧数据的次数', noun: '旧数据的读取次数', event: '读到旧数据的情况' },
  violations: { name: '违反规则', noun: '违反规则的概率', event: '违反规则的情况' },
  failedRequests: { name: '失败的请求数', noun: '失败请求的数量', event: '请求失败' },
  availabilityPercent: { name: '可用性', noun: '可用性', event: '可用的时间' },
  unrecoveredRuns: { name: '未恢复的运行', noun: '服务无法恢复的概率', event: '未结束的中断' },
  busMessagesPerSecond: {
    name: '每个节点每秒的总线消息',
    noun: '每个节点每秒的总线消息数',
    event: '总线消息',
  },
  busBytesPerSecond: {
    name: '每个节点每秒的总线字节',
    noun: '每个节点每秒的总线字节数',
    event: '总线流量',
  },
  convergenceS: { name: '收敛时间', noun: '收敛时间', event: '节点视图的变化' },
  staleReadPercent: {
    name: '旧数据读取占比',
    noun: '读到旧数据的比例',
    event: '读到旧数据的情况',
  },
  p99StalenessMs: {
    name: 'p99 过时时长',
    noun: '旧数据的 p99 过时时长',
    event: '读到旧数据的情况',
  },
  replicationLagMs: { name: '复制延迟峰值', noun: '复制延迟的峰值', event: '复制延迟' },
  fullSyncs: { name: '全量同步次数', noun: '全量同步的次数', event: '全量同步' },
  lostKeysPercent: { name: '丢失的键', noun: '丢失的键的占比', event: '键丢失' },
};
