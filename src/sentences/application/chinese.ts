import type { Translated } from '../../i18n/Translated.ts';
import type { english } from './english.ts';

export const chinese: Translated<typeof english> = {
  violation: '程序报告：“{{message}}”',
  broken_other: '程序的 check 发现了 {{count}} 次违规。',
  unbroken_other: '已检查的 {{count}} 条记录中未发现违规。',
  noCheck: '程序没有 check 函数，因此未检查任何规则。',
  nothingChecked: '程序的 check 尚未读到任何记录，因此结果未知。',
  stopped: '程序因错误而停止。',
  ownErrors: '部分请求遇到了程序中的错误，因此结果不完整。',
  checkFailed: '程序的 check 执行出错。',
  quoted: '“{{text}}”',
  atLine: '第 {{line}} 行：{{text}}',
  cause_lostWrite:
    '{{writer}} 已确认的一次对“{{key}}”的写入丢失了，{{reader}} 在缺少该写入的情况下继续处理命令。',
  cause_missingWrite:
    '{{writer}} 已确认一次对“{{key}}”的写入，但 {{reader}} 执行后续命令时没有该写入。',
  cause_staleRead: '{{reader}} 响应对“{{key}}”的读取时，还没有 {{writer}} 已确认的写入。',
  cause_lostReply: '{{node}} 执行了对“{{key}}”的写入，但回复未送达，请求又发送了一次。',
  cause_paused: '请求 {{request}} 被暂停了 {{pause}}，其间另一个请求仍在运行。',
  cause_race: '两个请求都在对方写入之前读取了“{{key}}”，这可能就是原因。',
  mark_lostWrite: '该写入已丢失',
  mark_writeAtRisk: '该写入有丢失风险',
  mark_staleRead: '读到旧数据',
  mark_lostReply: '已执行，但回复未送达',
  mark_paused: '客户端被暂停',
  limit_steps: '程序超出了单个请求 {{total}} 步的上限。',
  limit_checkSteps: 'check 超出了 {{total}} 步的上限。',
  limit_jobs: '程序超出了单个请求 {{total}} 次 Promise 回调的上限。',
  limit_memoryMb: '程序超出了 {{total}} MB 的内存上限。',
  limit_calls: '程序超出了单个请求 {{total}} 次命令及其他调用的上限。',
  limit_dataChars: '程序超出了单个请求收发 {{total}} 个字符的上限。',
  limit_records: '程序超出了单次运行 {{total}} 条记录的上限。',
  limit_historyMb: '已记录的请求和数据库超出了 {{total}} MB 的上限。',
  request: '请求 {{number}}',
};
