import type { Translated } from '../../i18n/Translated.ts';
import type { english } from './english.ts';

export const chinese: Translated<typeof english> = {
  tab: '容灾检查',
  ask: '容灾检查',
  how: '逐个模拟每个节点、每台机器和每个机房发生故障',
  all: '查看全部风险',
  trying: '正在逐个推演节点、机器和机房发生故障的后果。',
  failing: '当前写入已经失败，因此没有验证任何故障。',
  safe_other: '已验证 {{count}} 种故障，写入都能在 {{seconds}} 秒内恢复。',
  warnNode: '{{place}} 是单点故障。如果它发生故障，{{outcome}}。',
  warnMasters: '{{all}} 个主节点中有 {{some}} 个运行在 {{place}} 上。如果它发生故障，{{outcome}}。',
  warnTogether: '{{nodes}} 都运行在 {{place}} 上。如果它发生故障，{{outcome}}。',
  thenAllFail: '所有写入都会失败',
  thenSome_other: '{{count}} 个槽的写入会失败',
  once: '每种故障单独验证一次。换一个种子，耗时会有所不同，传输中的写入也可能丢失。',
  site: '机房 {{name}}',
  kill: '终止 {{place}}',
  lose: '{{place}} 断电',
  with: '{{loss}}（{{nodes}}）',
  allFail: '所有写入持续失败。',
  someFail: '{{count}} 个槽的写入一直失败。',
  back: '{{seconds}} 秒后写入恢复。',
  harmless: '已验证：写入未受影响',
  served: '没有影响',
  stillErrors: '所有槽都已重新获得主节点，但模拟结束时客户端仍在报错。',
  notAllBack: '每种故障发生后，所有槽都能重新获得主节点，但客户端不一定能及时恢复。',
};
