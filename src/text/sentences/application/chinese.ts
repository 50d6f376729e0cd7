import type { Translated } from '../../i18n/Translated.ts';
import type { english } from './english.ts';

export const chinese: Translated<typeof english> = {
  violation: '程序报告：“{{message}}”',
  broken_other: '程序的检查发现了 {{count}} 次违规。',
  unbrokenSoFar: '到目前为止，程序在本次运行中通过了检查。',
  finalUnbroken: '最终检查在本次运行中未发现违规。',
  unfinished: 'finalCheck 尚未运行，因此结果未知。',
  unmatchedFault: '针对 {{name}} 的故障尚未发生，因为程序还没有执行到该步骤。',
  recovering: '不再发起新请求。正在等待部署恢复，以及进行中的请求结束。',
  catchingUp: '检查之前，后台任务有 {{time}} 来处理积压。',
  unknown_notRecovered: '撤销故障后部署未能恢复，因此结果未知。',
  unknown_requestsRunning: '部分请求一直没有结束，因此结果未知。如有无限循环，请移到 start 中。',
  unknown_stillWorking: '等待 {{time}} 后，程序仍在取任务、写入记录或数据库，因此结果未知。',
  withdrawn:
    'check 曾报告“{{message}}”，之后又不再报告，说明规则写得有误。只需最终成立的条件请写在 finalCheck 中。',
  unbroken_other: '已检查的 {{count}} 条记录中未发现违规。',
  noCheck: '程序没有 check 函数，因此未检查任何规则。',
  nothingChecked: '程序的 check 尚未读到任何记录，因此结果未知。',
  missing_misspelt:
    '规则读取名为“{{name}}”的记录，但没有任何 record 调用直接写出这个名称，因此结果未知。请在两处使用相同的名称。',
  missing_nearest:
    '规则读取名为“{{name}}”的记录，但程序记录的是“{{nearest}}”，因此结果未知。请在两处使用相同的名称。',
  missing_unrecorded:
    "程序尚未记录“{{name}}”，因此结果未知。如果这条记录绝不应出现，请写 history.expectAtMost('{{name}}', 0)。",
  missing_soFar: '程序尚未记录“{{name}}”，因此结果未知。',
  missing_idle: '程序没有记录“{{name}}”，但也尚未完成任何工作，因此结果未知。',
  neverRecorded: '程序没有产生规则所禁止的记录。',
  unapplied_option: '模拟不会应用这些 ioredis 选项：{{names}}。',
  unapplied_unknownOption: 'ioredis 的这个类没有以下选项，会忽略它们：{{names}}。',
  unapplied_misplacedOption:
    'ioredis 的 Cluster 会忽略 duplicate 第一个参数中的选项：{{names}}。请写 duplicate([], options)。',
  unapplied_class:
    '程序创建的 {{names}} 客户端与这个部署不匹配。模拟仍会正确路由它的命令，但 ioredis 会失败。',
  unapplied_event: '模拟不会触发这些 ioredis 事件：{{names}}。',
  stopped: '程序因错误而停止。',
  ownErrors: '部分请求遇到了程序中的错误，因此结果不完整。',
  checkFailed: '程序的检查执行出错。',
  unhandled: '后台任务因未处理的错误而失败。',
  unshared_changedByRequest:
    '每个请求都会得到“{{name}}”的新副本，对它的修改会丢失。请定义 start 函数（可以为空），这样每个实例都会保留自己的变量。',
  unshared_changedBySetup:
    'setup 修改的是自己的“{{name}}”副本，其他函数看不到。请改在 start 中设置。',
  unshared_readByCheck:
    'check 和 finalCheck 得到的是“{{name}}”的新副本，不含其他函数的修改。请用 record 传递数据；finalCheck 也可以读取 database。',
  quoted: '“{{text}}”',
  atLine: '第 {{line}} 行：{{text}}',
  cause_lostWrite:
    '{{writer}} 已确认的一次对“{{key}}”的写入丢失了，{{reader}} 在缺少该写入的情况下继续处理命令。',
  cause_missingWrite:
    '{{writer}} 已确认一次对“{{key}}”的写入，但 {{reader}} 执行后续命令时没有该写入。',
  cause_staleRead: '{{reader}} 响应对“{{key}}”的读取时，还没有 {{writer}} 已确认的写入。',
  cause_lostReply: '{{node}} 执行了对“{{key}}”的写入，但回复未送达，请求又发送了一次。',
  cause_resent: '{{node}} 执行了对“{{key}}”的写入，但回复没有到达，客户端重连后重发了这条命令。',
  cause_paused: '{{caller}} 被暂停了 {{pause}}，其间其他任务仍在运行。',
  cause_unanswered: '{{node}} 执行了 {{command}}，但回复未送达实例 {{number}}。',
  cause_lostRequest: '实例 {{number}} 调用了 {{command}}，但没有节点执行它。',
  cause_crashed: '实例 {{number}} 在执行 {{command}} 期间或刚执行完时崩溃。',
  cause_missedMessage: '实例 {{number}} 错过了频道“{{name}}”上的一条消息，Pub/Sub 不会补发。',
  commandOnKey: '{{command}}（键“{{key}}”）',
  cause_race: '两个请求都在对方写入之前读取了“{{key}}”，这可能就是原因。',
  mark_lostWrite: '该写入已丢失',
  mark_writeAtRisk: '该写入有丢失风险',
  mark_staleRead: '读到旧数据',
  mark_lostReply: '已执行，回复丢失',
  mark_lostRequest: '未执行',
  mark_resent: '由客户端重发',
  mark_paused: '实例被暂停',
  mark_crashed: '实例崩溃',
  mark_unreceived: '没有订阅者收到',
  mark_partlyReceived: '有订阅者未收到',
  lastWrite: '对“{{key}}”的最后一次写入',
  waiting_other: '“{{key}}”中有 {{count}} 个任务等待处理。',
  pending_other: '“{{key}}”有 {{count}} 条消息在消费者组“{{name}}”中等待确认。',
  limit_steps: '程序超出了单个请求（有 start 时为两次等待之间）{{total}} 步的上限。',
  limit_checkSteps: 'check 超出了 {{total}} 步的上限。',
  limit_jobs: '程序超出了单个请求（有 start 时为两次等待之间）{{total}} 次 Promise 回调的上限。',
  limit_memoryMb: '程序超出了 {{total}} MB 的内存上限。',
  limit_calls:
    '程序超出了 {{total}} 次命令及其他调用的上限。请把后台循环放在 start 中，并对每次调用使用 await。',
  limit_dataChars: '程序超出了单个请求（有 start 时为两次等待之间）收发 {{total}} 个字符的上限。',
  limit_stepsPerSecond: '某个实例超出了每模拟秒 {{total}} 步的上限。',
  limit_callsPerSecond:
    '某个实例超出了每模拟秒 {{total}} 次调用的上限。请在轮询或重试的循环中加入 sleep。',
  limit_openCalls: '某个实例未完成的调用和定时器超出了 {{total}} 个的上限。',
  limit_clients: '某个实例超出了 {{total}} 个 Redis 客户端的上限。请在 start 中创建一次并复用。',
  limit_processRecords: '程序超出了单次运行 {{total}} 条记录的上限。',
  limit_records: '程序超出了单次运行 {{total}} 条记录的上限。',
  limit_historyMb: '记录和数据库超出了 {{total}} MB 的上限。',
  request: '请求 {{number}}',
  instance: '实例 {{number}}',
  finalCheck: '最终检查',
};
