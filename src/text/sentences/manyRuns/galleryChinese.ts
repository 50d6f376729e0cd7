import type { Translated } from '../../i18n/Translated.ts';
import type { galleryEnglish } from './galleryEnglish.ts';

export const galleryChinese: Translated<typeof galleryEnglish> = {
  galleryTitle: '你想弄清什么？',
  newExperiment: '新建实验',
  lastExperiment: '上一个实验',
  allExperiments: '全部实验',
  ownExperiments: '你的实验',

  gallery_timeout: '主节点崩溃后会中断多久？',
  gallery_availability: '从节点能提高多少可用性？',
  gallery_throughput: '分片越多，处理的请求就越多吗？',
  gallery_gossip: '大集群的 gossip 流量有多大？',
  gallery_staleReads: '从节点返回旧值的频率有多高？',
  gallery_pause: '主节点冻结多久会触发故障转移？',
  gallery_secondFailure: '第二次故障会让集群停止服务吗？',
  gallery_jepsen: 'Jepsen 的网络分区会丢失多少写入？',

  sourceSpecification:
    '有五个主节点时，{{runs}} 次模拟中有 {{percent}} % 未能恢复。Cluster 规范对这种集群给出的概率是 11.1 %（1/9）。',
  sourceJepsen:
    '与 Jepsen 2013 年的测试一样，主节点和四个从节点中的一个连同部分客户端被隔离。此后哨兵已被重写，这些模拟使用的是新版哨兵。',
};
