import type { Translated } from '../../../../text/i18n/Translated.ts';
import type { english } from './english.ts';

export const chinese: Translated<typeof english> = {
  atRisk_other: '{{many}} 次写入有丢失风险',
  lost_other: '丢失 {{many}} 次写入',
  stillFailing: '{{letter}} 持续不可用',
  outage: '{{letter}} 出错 {{time}}',
  slotsMoved_other: '迁移了 {{many}} 个槽',
  fullCopies_other: '{{many}} 次全量同步',
  promoted: '从节点接替',
  unnoticed: '没有客户端出错',
  yoursWords: '自己的、我的、已保存、保留、模拟',
  keptHere:
    '在模拟中执行操作后，该次模拟会自动保存在此浏览器中。已命名的模拟保持不变；给当前模拟起相同的名字，才会覆盖它。',
  storage_full:
    '浏览器存储空间已满，当前模拟没有保存。请删除一条模拟记录，或将当前模拟保存为文件。',
  storage_forbidden: '此浏览器不允许页面保存模拟记录。请把需要的模拟保存为文件。',
  noPreview: '无法预览',
  nodes_other: '{{count}} 个节点',
  actions: '共 {{total}} 次操作',
  openNow: '当前打开',
  moreOf: '重命名、保存或删除：{{title}}',
  giveName: '重命名…',
  name: '模拟名称',
  save: '保存为文件',
  delete: '删除',
  deleted: '已删除：{{title}}',
  undo: '撤销',
};
