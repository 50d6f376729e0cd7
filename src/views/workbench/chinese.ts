import type { Translated } from '../../i18n/Translated.ts';
import type { english } from './english.ts';

export const chinese: Translated<typeof english> = {
  close: '关闭工作台',
  terminals: '终端列表',
  terminal: '终端 {{number}}',
  new: '新建终端',
  split: '同时显示两个终端',
  closeTerminal: '关闭此终端并结束其作业',
  resetTerminal: '重置此终端并结束其作业',
  log: '输出',
  input: '命令行',
  welcomeLab: '这是一台已安装 Redis 的模拟机器。可以输入或粘贴教程中的命令。',
  welcomeClients: '此 shell 运行在客户端所在的机器上。可用 redis-cli -h HOST -p PORT 连接节点。',
  lines: '{{lines}} 行',
  unread_other: '还有 {{count}} 行等待读取。',
  tooLong: '文本未发送：它有 {{chars}} 个字符，而上限是 {{max}} 个。',
  notSent: '模拟未接受这段文本。',
};
