import type { Translated } from '../../../i18n/Translated.ts';
import type { english } from './english.ts';

export const chinese: Translated<typeof english> = {
  title: '应用',
  write: '编写应用程序',
  open: '用 JavaScript 编写应用程序',
  backToTraffic: '停止应用，改用流量',
  menu: '程序：{{name}}',
  own: '你自己的程序',
  opened: '打开的程序 {{number}}',
  edited: '已修改',
  hint: '下方的接口参考列出了可以调用的函数。',
  showRunning: '查看正在运行的程序',
  version: '版本',
  restore: '恢复原始代码',
  undoRestore: '找回我的修改',
  editor: '源代码',
  editorMissing: '无法下载编辑器。请检查网络连接后刷新页面。',
  notShared: '不共享：每个请求都会得到该变量的新副本。共享状态请放在 Redis 或数据库中。',
  tooLong: '程序最多只能有 {{chars}} 个字符。',
  deployment: '该版本使用的部署：',
  run: '运行',
  runAgain: '以相同故障重新运行',
  runWithout: '不带故障运行',
  notApplied: '修改将在下次运行时生效。',
  inSetup: '程序的 setup 尚未完成。',
  latest: '最近的请求',
  counts: '{{done}} 个成功，{{errors}} 个失败',
  busy: '模拟正在等待程序返回。',
  stop: '停止程序',
  hung: '程序没有响应，已被停止。代码已保留。',
  blocked: '该程序上次没有响应，因此这次未启动。',
  edit: '查看程序',
  allow: '允许运行',
  reference: '接口参考',
  ref_setup: '最先运行；如果 Redis 不可用则重试。可选。',
  ref_request:
    '按设定的速率启动，因此请求会并发执行。请求之间只共享 Redis 和数据库。返回的文本会被分类计数，未捕获的错误会使该请求失败。',
  ref_check: '声明规则。它可能在请求尚未结束时运行。',
  ref_commands:
    '命令的方法名和返回值与 ioredis 相同。默认 1 秒内没有回复即失败，此时结果未知。与 ioredis 不同，这个客户端不会重发命令。',
  ref_multi:
    '执行事务。返回 [error, result] 数组；如果 redis.watch 的键已被修改，则返回 null。这里每个请求有自己的连接；共用一个连接的请求也会共用 WATCH。',
  ref_wait:
    '返回已收到该请求写入的副本数。它使用上一条命令的连接；真实的集群客户端可能把它发往其他节点。',
  ref_nodes: '返回连接副本或指定节点的客户端。',
  ref_record: '保存一个 JSON 值，供 check 使用。',
  ref_counts:
    '同一个值被记录两次或超过 count 次时报告违规。message 可选，可以是文本，也可以是以该值及其次数为参数的函数。',
  ref_expect:
    '用于声明其他规则。每条记录包含 value、request、instance 和 time。违规会列出所给记录对应的请求。',
  ref_time: '时间和随机数都来自模拟。',
  ref_database: '永不故障的外部数据库。每次调用至少耗时 20 ms。setIf 返回是否写入成功。',
  ref_log: '在该请求的步骤中添加一行。',
  limits:
    '单个请求最多可使用 {{total}} 步、{{commands}} 次调用和 {{memory}} MB 内存。单次运行最多有 {{count}} 个并发请求和 {{entries}} 条记录。',
};
