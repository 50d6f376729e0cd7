import type { Translated } from '../../i18n/Translated.ts';
import type { labEnglish } from './labEnglish.ts';

export const labChinese: Translated<typeof labEnglish> = {
  lab_empty: '这个实验环境是一台机器，上面还没有运行任何服务器。',
  lab_stopped: '当前没有服务器在运行。',
  lab_powerOff: '实验环境唯一的机器已断电，所有节点都已停止。',
  lab_onlySentinels_other: '有 {{count}} 个哨兵在运行，但没有主节点或从节点在运行。',
  lab_noMaster_other: '{{names}} 是从节点，但其主节点地址上没有服务器在运行。',
  lab_masters_other: '{{names}} 正作为独立的主节点运行，没有从节点。',
  lab_connecting_other: '{{names}} 是 {{master}} 的从节点，但尚未完成同步。',
  lab_replicas_other: '{{names}} 正在从主节点 {{master}} 复制数据。',
  lab_chain: '{{names}} 正在直接或通过其他从节点，从主节点 {{master}} 复制数据。',
  lab_unmonitored: '没有哨兵监控 {{master}}，因此不会自动故障转移。',
  lab_monitored_other: '有 {{count}} 个哨兵在监控 {{master}}。',
  lab_straySentinels_other: '有 {{count}} 个哨兵没有监控本实验环境中的任何服务器。',
  lab_loneNode: '{{names}} 正以集群模式运行，还没有分配哈希槽。',
  lab_incomplete: '集群还不能为全部哈希槽接受写入。',
  lab_cluster_other: '集群已就绪，全部哈希槽由 {{count}} 个主节点负责。',
  lab_outsiders_other: '{{names}} 正在运行，但不是集群的成员。',
  lab_besideCluster_other: '{{names}} 正在运行，但未启用集群模式。',
  lab_besideMaster_other: '{{names}} 独立于 {{master}} 运行。',
  lab_diskFull: '所有节点共用的磁盘已满。',
  lab_diskSlow: '在所有节点共用的磁盘上，每次 fsync 多耗时 {{amount}}。',
  lab_clockAhead: '所有节点共用的时钟快了 {{amount}}。',
  lab_clockBehind: '所有节点共用的时钟慢了 {{amount}}。',
};
