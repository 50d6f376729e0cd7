import type { Translated } from '../../../i18n/Translated.ts';
import type { english } from './english.ts';

export const chinese: Translated<typeof english> = {
  title: '分享本次模拟',
  intro: '链接包含种子、设置和所有操作，任何人打开都会看到同样的模拟过程。',
  save: '保存为文件',
  tooLong: '本次模拟的记录太大，无法通过链接分享。请保存为文件，把文件拖到本页面即可打开。',
  name: '标题',
  nameHint: '简述本次模拟的内容',
  start: '起始位置',
  start_fault: '第一次故障之前',
  start_now: '此刻',
  start_beginning: '最开始',
  link: '链接',
  hash: '当前时刻的状态哈希',
  actions_other: '{{count}} 个操作，{{length}} 个字符。',
  copy: '复制链接',
  paused: '关闭此窗口之前，模拟保持暂停。',
  waiting: '正在生成…',
  failed: '无法生成链接：{{text}}',
};
