import type { Translated } from '../../i18n/Translated.ts';
import type { english } from './english.ts';

export const chinese: Translated<typeof english> = {
  refuseSyntax: '{{file}} 的第 {{line}} 行不是有效的 YAML：{{reason}}。',
  refuseTemplate:
    '{{file}} 的第 {{line}} 行含有模板表达式。请先渲染模板，例如：helm template CHART | slotscope check -',
  refuseChart:
    '{{file}} 是 Helm chart 的模板，这里不会渲染模板。请运行：helm template {{folder}} | slotscope check -',
  refuseKustomize:
    '{{file}} 的第 {{line}} 行含有 {{key}}，只有 kustomize 能应用它。请运行：kubectl kustomize {{folder}} | slotscope check -',
  refuseTerraform:
    '{{file}} 是 Terraform 文件，不予读取。托管服务不通过哨兵或集群进行故障转移。如果服务器由你自己运行，请提供其配置文件、Helm values 或地址。',
  refuseManaged: '{{file}} 描述的是托管服务。托管服务不通过哨兵或集群进行故障转移，因此无法模拟。',
  refuseAnsible:
    '{{file}} 是 Ansible 文件或 Jinja 模板，不予读取。请提供它生成的配置文件，或某台服务器的地址。',
  refuseReference: '{{file}} 的第 {{line}} 行引用了 {{name}}，但找不到它，或存在循环引用。',
  refuseTooManyNodes:
    '{{file}} 的第 {{line}} 行部署了 {{nodes}} 个节点，但最多只能模拟 {{max}} 个。',
  unknownKey: '无法理解键 {{key}}，因此没有检查它的作用。',
  unknownKey_fix: '请检查它的拼写、缩进和取值。对于 chart，可以改为检查 helm template 的输出。',
  unknownConf: '{{name}} 的配置不完整，因为 {{source}} 未知。',
  unknownConf_fix: '请提供该文件或资源，或检查正在运行的服务器。',
  unknownScript: '{{name}} 会运行 {{script}}，但该脚本未提供或无法求值。',
  unknownScript_fix: '请提供该脚本，或检查正在运行的服务器。',
  unknownValue: '{{name}} 的 {{directive}} 取决于未知的 {{source}}，因此假定为默认值。',
  unknownValue_fix: '请提供该值，例如写在 .env 文件或 ConfigMap 中。',
  unknownCondition: '{{name}} 的脚本是否设置 {{directive}}，取决于运行时才能确定的条件。',
  unknownCondition_fix: '请检查正在运行的服务器。',
  unknownValues: '没有提供 {{name}} 中的 values，因此假定使用 chart 的默认值。',
  unknownValues_fix: '请一并提供这些 values。',
  unknownCount: '文件没有确定 {{name}} 的实例数，因此假定为 {{count}} 个。',
  unknownCount_fix: '请检查正在运行的服务器，或 kubectl get pods -o yaml 的输出。',
  unknownReplicas:
    '副本数由变量决定，因此把 {{servers}} 台服务器模拟为 {{masters}} 个主节点（每个主节点 {{count}} 个副本）。',
  unknownReplicas_fix: '请提供该值，或 CLUSTER NODES 的输出。',
  unknownRoles: '{{name}} 的角色未知，因此按 {{master}} 的副本模拟。',
  unknownRoles_fix: '请提供它的配置，或检查正在运行的服务器。',
  unknownHost: '{{name}} 引用了 {{host}}，但文件中没有服务器使用该地址，因此假定它是 {{master}}。',
  unknownHost_fix: '请提供定义该名称或地址的文件。',
  unknownMaster: '{{name}} 引用了 {{master}}，但这些文件没有部署它。',
  unknownMaster_fix: '请提供部署主节点及其副本的文件。',
  unknownChain: '{{name}} 是副本的副本，按 {{master}} 的直接副本模拟。',
  unknownChain_fix: '哨兵只会提升直接副本，请让 replicaof 指向主节点。',
  unknownImage: '{{name}} 的镜像未知，因此没有检查它。',
  unknownImage_fix: '如果它运行服务器，请提供构建该镜像的文件，或检查正在运行的服务器。',
  unknownPart: '{{name}} 似乎部署了 Redis 或 Valkey，但不是受支持的 chart、Operator 或工具。',
  unknownPart_fix: '请检查渲染后的清单、kubectl get all -o yaml 的输出，或正在运行的服务器。',
  wrongHost: '{{name}} 引用了 {{host}}，但文件中没有服务器使用该名称或地址。',
  wrongHost_fix: '请使用 {{master}} 的名称。',
  ownReplica: '{{name}} 被配置为自己的副本，因此不接受写入。',
  ownReplica_fix: '启动第一个 Pod 时不要设置 replicaof。',
  otherReplication: 'redisReplicationName 是 {{name}}，因此这些哨兵没有监控 {{names}}。',
  otherReplication_fix: '请把 redisReplicationName 设为 RedisReplication 的名称。',
  sentinelReadOnly: '{{name}} 的哨兵启动时就会退出，因为 {{path}} 位于只读卷上。',
  sentinelReadOnly_fix:
    '哨兵必须能写入自己的配置文件，而 ConfigMap 总是只读的。请先把文件复制到可写的卷。',
  sentinelWithoutFile: '{{name}} 的哨兵启动时就会退出，因为没有配置文件。',
  sentinelWithoutFile_fix: '请把一个可写的文件作为第一个参数传入。',
  sentinelIdle: '{{name}} 的哨兵没有监控任何主节点，因为其配置文件中没有 sentinel monitor。',
  sentinelIdle_fix: '请添加一行 sentinel monitor。',
  sentinelHostname:
    '{{name}} 的哨兵启动时就会退出，因为它们监控主机名 {{host}}，却没有启用 resolve-hostnames。',
  sentinelHostname_fix: '请添加 sentinel resolve-hostnames yes。',
  containerEnds: '{{name}} 的容器启动时就会退出，因为服务器转入了后台（daemonize yes）。',
  containerEnds_fix: '请设置 daemonize no。',
  bindsLoopback: '{{name}} 只监听回环地址，其他容器无法连接它。',
  bindsLoopback_fix: '请删除 bind，或把它设为 0.0.0.0。',
  protectedMode: '{{name}} 处于保护模式且没有密码，因此会拒绝所有其他容器。',
  protectedMode_fix: '请设置 requirepass 和 masterauth；在可信网络中也可以设置 protected-mode no。',
  noMasterauth: '{{name}} 没有设置 masterauth，因此无法从需要密码的主节点复制。',
  noMasterauth_fix: '请在每台服务器上设置 masterauth，包括主节点。',
  masterWithoutMasterauth:
    '{{name}} 设置了 requirepass 但没有设置 masterauth，因此故障转移后无法作为副本重新加入。',
  masterWithoutMasterauth_fix: '请在每台服务器上设置 masterauth，包括主节点。',
  clusterTooSmall:
    '无法创建集群：{{servers}} 个节点、每个主节点 {{replicas}} 个副本，只能得到 {{masters}} 个主节点，而 redis-cli 要求 3 个。',
  clusterTooSmall_fix: '请增加节点，或减少副本数。',
  noVolume: '{{name}} 没有用于保存 nodes.conf 的持久卷，因此 Pod 被替换后无法重新加入集群。',
  noVolume_fix: '请在数据目录挂载持久卷。',
  sharedVolume: '{{name}} 与 {{first}} 会写入共享卷 {{volume}} 中的同一批文件。',
  sharedVolume_fix: '请为每台服务器提供独立的卷或目录。',
  noPersistence:
    '{{name}} 没有启用持久化，却会被自动重启。如果主节点在故障转移之前重启，它会带着空数据集恢复，副本也会随之清空。',
  noPersistence_fix: '请设置 appendonly yes，或关闭自动重启。',
  podNotRunning: 'Pod {{name}} 处于 {{phase}} 阶段。',
  podNotRunning_fix: 'kubectl describe pod {{name}} 会给出原因。',
  memoryLimit:
    '{{name}} 的 maxmemory 是 {{maxmemory}} MiB，但 {{key}} 把内存限制为 {{limit}} MiB，因此内核会先终止服务器。',
  memoryLimit_fix: '请让 maxmemory 明显低于该限制，或提高限制。',
  replicaMemoryLimit:
    '{{key}} 把 {{name}} 的内存限制为 {{limit}} MiB，但其主节点可能保存 {{master}} MiB 的数据。',
  replicaMemoryLimit_fix: '请给副本与主节点同样多的内存。',
  independentPods: '{{name}} 的 {{servers}} 个实例是互不相关的服务器，各自保存不同的键。',
  independentPods_fix: '请只运行一个实例，或配置复制或集群。',
  fileEnvironmentIgnored:
    '{{name}} 设置了 REDIS_REPLICATION_MODE，但它在这里不起作用，因此会以主节点身份启动。',
  fileEnvironmentIgnored_fix:
    '请用 --replicaof HOST PORT 启动它。只有 Bitnami 的镜像会读取该变量，而且不能挂载 redis.conf。',
  noteNotServer: '{{name}} 不启动服务器，因此没有包含在内。',
  noteProfile:
    '{{name}} 的 profile 未启用，因此没有包含在内。如需包含，请传入 --profile {{profile}}。',
  assumeLayers: '这些文件按以下顺序应用：{{files}}。',
  assumeFirstStart: '启动脚本按首次启动、卷为空的情形求值。',
  assumeOneHost: 'Compose 文件中的容器或脚本启动的进程都运行在同一台机器上。',
  assumePods: '模拟中每个 Pod 独占一台机器。slotscope check 还会测试文件所允许的最差调度结果。',
  assumeNoZones: '文件没有提到可用区，因此不测试可用区故障。',
  assumeFitsLimit: '假定 {{name}} 的数据不超过 {{limit}} MiB（{{key}}）。',
  assumeNoPasswords: '部分密码或用户未知，因此假定所有登录都能成功。',
  assumeSamePassword: '假定来自 Secret 或变量的密码彼此一致。',
  assumeVariableDefaults: '以下变量不在任何 .env 文件中，假定它们不会覆盖默认值：{{names}}。',
  assumeProduct: '该文件按 {{product}} 的配置读取。',
  assumeProductDefaults: '假定使用 {{product}} 的以下默认值：{{values}}。',
  assumeUnusedKey: '使用这些 values 时，chart 不会用到 {{key}}。',
  assumeNoSentinelChart: '该 chart 不能部署哨兵，因此自动故障转移需要换用其他 chart。',
  assumeNoOperator: '不模拟 Kubernetes Operator 自身的操作，例如提升副本。',
  assumeReplicasAttached:
    '假定副本已连接到主节点，尽管该 Kubernetes Operator 的某些版本会把它们启动为独立的主节点。',
};
