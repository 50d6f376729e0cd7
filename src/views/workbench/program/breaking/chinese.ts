import type { Translated } from '../../../../i18n/Translated.ts';
import type { english } from './english.ts';

export const chinese: Translated<typeof english> = {
  start: '尝试让它出错',
  stop: '停止搜索',
  first: '正在无故障的情况下运行程序…',
  progress: '正在尝试各种故障：已完成 {{done}} / {{planned}} 次运行…',
  found: '搜索用这些故障打破了规则：{{faults}}。',
  foundWithout: '没有任何故障，规则就已被违反。',
  cannotCheck: '这次运行的规则无法检查，搜索已结束。',
  stopped: '搜索在尝试完所有故障之前被停止。',
  nothing: '{{planned}} 次运行都没有发现违反规则的情况。其他故障或时机仍可能违反规则。',
  someOpen: '{{nothing}}其中 {{open}} 次运行的结果未知。',
  allOpen: '结果未知，因为程序出错，或者 check 没有读到故障之后的记录。',
  tried: '已尝试的故障',
  method:
    '每次运行使用相同的种子；除非另有说明，故障在 {{seconds}} 秒后撤销。暂停或隔离客户端时至少有两个实例。如果故障没有生效、程序自身抛出错误，或者运行的最后几秒没有任何记录，结果就是未知。',
  later: '{{faults}}（晚 {{seconds}} 秒开始）',
  noFault: '无故障',
  checked_other: '{{faults}}：{{count}} 条记录均未违反规则',
  open: '{{faults}}：未知',
};
