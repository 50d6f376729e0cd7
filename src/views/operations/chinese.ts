import type { Translated } from '../../i18n/Translated.ts';
import type { english } from './english.ts';

export const chinese: Translated<typeof english> = {
  label: '运维操作',
  step: '第 {{step}} 步，共 {{count}} 步',
  stepWaits: '第 {{step}} 步，共 {{count}} 步，正在等待 {{name}}',
  done: '已完成',
  queued_other: '{{count}} 项排队中，下一项：{{title}}',
  leftOpen_other: '{{count}} 个槽未迁移完（槽 {{slot}} 起）。',
  retry: '重试',
  resume: '继续操作',
  fix: '修复槽并继续',
  dismiss: '隐藏此操作',
  allCommands: '全部命令',
  intro:
    '这些命令针对模拟节点。在真实服务器上，请换成你自己的地址和节点 ID，如有密码请放入 REDISCLI_AUTH，任何一条命令失败都应停止。',
  copy: '复制命令',
  close: '关闭',
};
