import type { Translated } from '../../i18n/Translated.ts';
import type { english } from './english.ts';

export const chinese: Translated<typeof english> = {
  serviceSelector: 'Service {{service}} 没有选中文件中的任何 Pod，因此它的客户端无法连接。',
  serviceSelector_used: 'Service {{service}} 没有选中文件中的任何 Pod，因此节点无法连接 {{host}}。',
  serviceSelector_pod: 'Service {{service}} 没有选中 Pod {{pod}}，因此名称 {{host}} 无法解析。',
  serviceSelector_fix:
    '请把它的选择器（{{selector}}）改为目标 Pod 实际具有的标签。Pod 必须具有选择器中的全部标签。然后确认 kubectl describe service {{service}} 列出了端点。',
  serviceDomain:
    '{{service}} 不是 Pod {{pod}} 的 serviceName 或 subdomain，因此名称 {{host}} 无法解析。',
  serviceDomain_fix:
    '请使用 serviceName 或 subdomain 指定的无头 Service 的名称；如果该 Service 不存在，请创建它。',
  serviceDomain_missing:
    'Pod {{pod}} 既没有 serviceName 也没有 subdomain，因此名称 {{host}} 无法解析。',
  serviceDomain_fix_missing:
    '请把它的 StatefulSet 的 serviceName 或该 Pod 的 subdomain 设为 {{service}}。Kubernetes 不允许修改 serviceName，因此必须重新创建 StatefulSet 并替换其 Pod。请先确认数据位于持久卷上。',
  serviceOfFirstMaster:
    'Service {{service}} 只选中最初的主节点 {{master}}，因此故障转移后它的客户端无法写入。模拟中的客户端则会向哨兵查询主节点。',
  serviceOfFirstMaster_detail:
    '哨兵不会修改标签。该 Pod 宕机期间，Service 没有端点；之后它指向从节点，写入会收到 READONLY。',
  serviceOfFirstMaster_fix:
    '请让客户端向哨兵查询主节点，这要求每个服务器都有客户端可以访问的地址。也可以让 Service 指向能跟随主节点的代理。如果没有客户端通过此 Service 写入，请接受此问题。',
  assumeClientsAskSentinels:
    '假定客户端向哨兵查询主节点。Service {{service}} 只选中 {{master}}，不会跟随故障转移。',
};
