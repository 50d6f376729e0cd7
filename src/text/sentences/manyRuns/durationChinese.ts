import type { Translated } from '../../i18n/Translated.ts';
import type { durationEnglish } from './durationEnglish.ts';

export const durationChinese: Translated<typeof durationEnglish> = {
  factor_duration: '时长',
  factor_failureInterval: '平均故障间隔',
  setting_duration: '时长 {{time}}',
  setting_failureInterval: '平均每 {{time}} 一次故障',
  randomCase_machines: '机器随机故障',
  randomCase_sites: '站点随机故障',
  recurringCase_machines: '每台机器大约每 {{every}} 故障一次，持续 {{length}}',
  recurringCase_sites: '每个站点大约每 {{every}} 故障一次，持续 {{length}}',
  failEvery: '间隔',
  failFor: '持续',
  measureOver: '时长',
  basisDuration: '每次模拟测量 {{time}}，随后修复全部故障，再判定是否恢复以及丢失了什么。',

  stripMachines: '机器宕机',
  stripFaults: '故障',
  stripWrites: '写入',
  stripReads: '读取',
  stripLabel: '{{time}} 的时间线。故障：{{faults}}。中断：{{outages}}。',
  watchOutage: '观看最长的一次中断',

  error_badRecurring:
    '“{{line}}”需要两个不小于 1 s 的时间，例如“fail machines every 6 h for 10 min”。',
  error_recurringWithoutSites: '“{{line}}”要求部署有多个站点。请添加设置，例如“sites 3”。',
  error_badAnyNode: '“any node”只能用于单个节点或机器的故障，例如“0 kill any node”。',
  error_randomInLesson: '“{{line}}”取决于种子，因此只能在实验中使用。',
  error_needsDuration: '“{{line}}”没有结束时间。请添加设置，例如“duration 1 day”。',
  error_needsRecurring:
    'failure-interval 要求每组故障都包含随机故障，例如“fail machines every 6 h for 10 min”。',
  error_afterDuration: '“{{line}}”无法在 {{duration}} 的时长内结束。请选择更长的时长或更早的时间。',
  error_tooManyFailures:
    '一次模拟大约会有 {{failures}} 次故障，而上限是 {{max}} 次。请缩短时长或降低故障频率。',
  error_runTooLong:
    '一次模拟长达 {{days}} 天，超过了 {{max}} 天的上限。这个实验大约需要 {{time}} 的 CPU 时间。',
  error_experimentTooLong:
    '这些模拟合计长达 {{days}} 天，而上限是 {{max}} 天。它们大约需要 {{time}} 的 CPU 时间。',
};
