import type { Translated } from '../../i18n/Translated.ts';
import type { english } from './english.ts';

export const chinese: Translated<typeof english> = {
  tab: '容灾检查',
  ask: '容灾检查',
  how: '在假设模拟中，让每个节点、每台机器、每个机房各发生一次故障',
  all: '还有哪些？',
  trying: '正在运行的副本中逐个失去节点、机器和机房。',
  failing: '现在写入就已经失败：没有再试任何损失。',
  safe_other: '试过的 {{count}} 种损失之后，写入都在 {{seconds}} 秒内恢复。',
  warnNode: '没有谁能接替 {{place}}；失去它，{{outcome}}。',
  warnMasters: '{{all}} 个主节点中有 {{some}} 个在 {{place}} 上；失去它，{{outcome}}。',
  warnTogether: '{{nodes}} 同在 {{place}} 上；失去它，{{outcome}}。',
  thenNobody: '谁也写不进去',
  thenSome_other: '{{count}} 个槽就不再接受写入',
  once: '每次只失去一样，各试一次。换一个种子，秒数会不同，正在途中的写入也可能丢失。',
  site: '机房 {{name}}',
  kill: '杀死 {{place}}',
  lose: '失去 {{place}}',
  with: '{{loss}}（{{nodes}}）',
  allFail: '再也没有写入能成功。',
  someFail: '{{count}} 个槽的写入一直失败。',
  back: '{{seconds}} 秒后写入恢复。',
  harmless: '试过，没有写入失败',
  served: '全部正常',
  stillErrors: '每个槽又都有了主节点，但到最后客户端仍在报错。',
  notAllBack: '每种损失之后每个槽都重新有了主节点，但客户端并不总能及时恢复。',
};
