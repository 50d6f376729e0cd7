import { definitions, chinese as dangers } from '../../i18n/dangers/chinese.ts';
import type { Translated } from '../../i18n/Translated.ts';
import { chinese as lifecycles } from '../lifecycles/chinese.ts';
import { chinese as layouts } from '../layouts/chinese.ts';
import { chinese as services } from '../services/chinese.ts';
import type { english } from './english.ts';

export const chinese: Translated<typeof english> = {
  ...lifecycles,
  ...layouts,
  ...services,
  refuseSyntax: '{{file}} 的第 {{line}} 行不是有效的 YAML：{{reason}}。',
  refuseTemplate:
    '{{file}} 的第 {{line}} 行含有模板表达式。请先渲染模板，例如：helm template CHART | slotscope check -',
  refuseChart:
    '{{file}} 是 Helm chart 的模板，这里不会渲染模板。如果缺少依赖，请先用 helm dependency build 获取，然后运行：helm template {{folder}} | slotscope check -',
  refuseChartName:
    '--chart 必须是以下 chart 之一，而 {{name}} 不是：{{names}}。对于其他 chart，请运行：helm template CHART -f VALUES | slotscope check -',
  refuseKustomize:
    '{{file}} 的第 {{line}} 行含有 {{key}}，只有 kustomize 能应用它。请运行：kubectl kustomize {{folder}} | slotscope check -',
  refuseUnlisted:
    '{{file}} 旁边的 kustomization 没有列出该文件，因此不会部署任何内容。若仍要检查该文件，请运行：slotscope check {{file}}',
  refuseTerraform:
    '{{file}} 是 Terraform 文件，不予读取。托管服务不通过哨兵或集群进行故障转移。如果服务器由你自己运行，请提供其配置文件、Helm values 或地址。',
  refuseManaged: '{{file}} 描述的是托管服务。托管服务不通过哨兵或集群进行故障转移，因此无法模拟。',
  refuseAnsible:
    '{{file}} 是 Ansible 文件或 Jinja 模板，不予读取。请提供它生成的配置文件，或某台服务器的地址。',
  refuseReference: '{{file}} 的第 {{line}} 行引用了 {{name}}，但找不到它，或存在循环引用。',
  refuseTooManyNodes:
    '{{file}} 的第 {{line}} 行部署了 {{nodes}} 个节点，但最多只能模拟 {{max}} 个。',
  refuseWork:
    '读取这些文件所需的步骤过多，已在 {{file}} 第 {{line}} 行停止。请减少文件数或缩短文本，或检查正在运行的服务器。',
  refuseMemory:
    '读取这些文件所需的内存过多，已在 {{file}} 第 {{line}} 行停止。文件过大，或其中的别名、变量、include 展开后过大。',
  refuseDepth: '{{file}} 第 {{line}} 行的嵌套层级过深。',
  noteOutside: '{{name}} 不在给定的目录及其仓库内，因此没有打开，按未提供处理。',
  urlAsHost: '{{name}} 的 {{directive}} 在应填主机名的位置填了 URL，因此无法连接。',
  urlAsHost_fix: '请只填写主机名。密码应写在 masterauth 或 sentinel auth-pass 中。',
  unknownKey: '无法理解键 {{key}}，因此没有检查它的作用。',
  unknownKey_fix: '请检查它的拼写、缩进和取值。对于 chart，可以改为检查 helm template 的输出。',
  ignoredKey: '键 {{key}} 不起作用，因为 {{product}} 会忽略它。',
  ignoredKey_fix: '请删除该键，或在 chart 的 values.yaml 中查找它现在的名称。',
  misplacedKey: '键 {{key}} 不起作用，因为 {{product}} 会忽略它。',
  misplacedKey_fix: '是否应为 {{meant}}？',
  unknownChart: '这些 values 只是根据键名被识别为 {{product}} 的配置，而其中一些键不属于该 chart。',
  unknownChart_fix:
    '如果 chart 正确，请用 slotscope check --chart {{product}} 确认。否则请用 --chart 指定正确的 chart，或检查 helm template 的输出。',
  unknownChartVersion:
    '{{product}} {{version}} 的探针、钩子和启动脚本未经核对，因此无法确认其重启是否安全。',
  unknownChartVersion_detail: '模拟的探针、钩子和启动脚本来自以下版本：{{versions}}。',
  unknownChartVersion_fix: '请在测试环境中测试崩溃和滚动重启，然后接受此问题。',
  unknownOperator:
    '{{name}} 的服务器重启后可能丢失部分或全部数据。其他节点能否保住数据取决于 Kubernetes Operator，而由它执行的重启未经测试。',
  unknownOperator_fix: `请为每台服务器配置持久卷并设置 appendonly yes，或在测试环境中使用真实的 Operator 测试崩溃和滚动更新。新的卷是空的，因此请先备份数据。${definitions.enableAof}`,
  unknownTakeover:
    '如果 {{name}} 的某个主节点发生故障，其余主节点无法构成多数来选举从节点。此时只有 Kubernetes Operator 能提升从节点，而这一点未经测试。',
  unknownTakeover_fix: '请使用至少三个分片，或在测试环境中使用真实的 Operator 测试故障转移。',
  unknownTemplate: 'Helm 模板 {{name}} 未经渲染，因此没有检查它部署的内容。',
  unknownTemplate_fix: '请运行：helm template {{folder}} | slotscope check -',
  unknownConf: '{{name}} 的配置不完整，因为 {{source}} 未知。',
  unknownConf_fix: '请提供该文件或资源，或检查正在运行的服务器。',
  unknownConf_image: '{{name}} 的配置不完整，因为镜像 {{source}} 的内容未知。',
  unknownConf_fix_image: '请提供用于构建该镜像的文件，或检查正在运行的服务器。',
  unknownConf_dockerfile:
    '{{name}} 的配置不完整，因为不知道镜像 {{source}} 由哪个 Dockerfile 构建。',
  unknownConf_fix_dockerfile:
    '如果该镜像由 {{files}} 构建，请在该文件中加入注释“# image: NAME”，NAME 为镜像名称；否则请检查正在运行的服务器。',
  unknownScript: '{{name}} 会运行 {{script}}，但该脚本未提供或无法求值。',
  unknownScript_fix: '请提供该脚本，或检查正在运行的服务器。',
  unknownCommand: '{{name}} 的脚本使用了 {{script}}，但无法理解这种用法。',
  unknownCommand_fix: '请检查正在运行的服务器，或提供该脚本生成的配置。',
  unknownWrapper: '{{name}} 通过 {{script}} 启动服务器，但无法理解该程序，因此没有检查这台服务器。',
  unknownWrapper_fix: '请把文件复制一份，改为直接启动服务器后再检查，或检查正在运行的服务器。',
  unknownServer: '{{name}} 使用 Redis 或 Valkey 镜像，但没有以已知的方式启动服务器，因此没有检查。',
  unknownServer_fix:
    '如果它运行服务器，请把文件复制一份，改为直接启动服务器后再检查，或检查正在运行的服务器。',
  unknownLoop: '{{name}} 的脚本会无限等待或循环，因此没有检查此行之后的命令。',
  unknownLoop_fix: '请在此行之前启动服务器，或让循环结束。',
  unknownSteps: '{{name}} 的脚本所需的步骤或内存过多，已停止求值。',
  unknownSteps_fix: '请检查正在运行的服务器，或提供该脚本生成的配置。',
  unknownDepth: '{{name}} 的脚本递归或嵌套过深，已停止求值。',
  unknownDepth_fix: '请检查是否有函数或脚本调用了自身。',
  unknownInclude: '{{name}} 的配置在 {{script}} 中又包含了该文件自身，服务器无法读完配置。',
  unknownInclude_fix: '请删除这行 include。',
  unknownValue: '{{name}} 的 {{directive}} 取决于未知的 {{source}}，因此假定为默认值。',
  unknownValue_fix: '请提供该值，例如写在 .env 文件或 ConfigMap 中。',
  unknownCondition: '{{name}} 的脚本是否设置 {{directive}}，取决于运行时才能确定的条件。',
  unknownCondition_fix: '请检查正在运行的服务器。',
  unknownValues: '没有提供 {{name}} 中的 values，因此假定使用 chart 的默认值。',
  unknownValues_fix: '请一并提供这些 values。',
  unknownCount: '文件没有确定 {{name}} 的实例数，因此假定为 {{count}} 个。',
  unknownCount_fix: '请检查正在运行的服务器，或 kubectl get pods -o yaml 的输出。',
  unknownReplicas:
    '从节点数由变量决定，因此把 {{servers}} 台服务器模拟为 {{masters}} 个主节点（每个主节点 {{count}} 个从节点）。',
  unknownReplicas_fix: '请提供该值，或 CLUSTER NODES 的输出。',
  unknownAddresses: '创建集群的命令从 {{source}} 获取节点地址，但它的值未知。',
  unknownAddresses_fix: '请提供该值，例如写在 .env 文件或 ConfigMap 中。',
  unknownRoles: '{{name}} 的角色未知，因此按 {{master}} 的从节点模拟。',
  unknownRoles_fix: '请提供它的配置，或检查正在运行的服务器。',
  unknownMappedHost:
    '{{name}} 的 {{key}} 将 {{host}} 映射到 {{address}}，但 {{master}} 既没有该地址，也没有发布其端口。连接很可能失败，这种情况未被模拟。',
  unknownMappedHost_fix:
    '请删除 {{key}} 中的该条目，或为 {{master}} 指定固定地址并将该名称映射到它。',
  unknownEffect: '{{key}} 的值可能使服务器无法启动、保存数据或相互连接，其影响未被模拟。',
  unknownEffect_fix: '请在部署的测试环境中确认故障转移和重启，然后接受此发现。',
  unknownStop: '{{key}} 改变了服务器的停止方式，而模拟的重启每次只用 SIGTERM 停止一台服务器。',
  unknownStop_fix: '请删除该键，或在测试环境中确认滚动更新。',
  noteContainerAddresses:
    '{{name}} 发布了端口，但提供给客户端的是容器地址，在 Docker 之外通常无法访问。同一网络内的客户端不受影响；如有外部客户端，每台服务器的 {{prefix}}-announce-ip 必须是 Docker 主机的地址，{{prefix}}-announce-port 必须是它发布的端口。',
  noteVanishingName:
    '{{name}} 的哨兵监控名称 {{host}}，而该容器停止期间 Docker 不再解析这个名称。缓慢的查询可能使哨兵进入 TILT 模式，导致无法故障转移。模拟停止容器时不包含这些缓慢的查询。请改为监控固定的 IP 地址，或在测试环境中停止该容器，以确认故障转移能够完成。',
  noteMountedFile_fixedId:
    '{{path}} 以单个文件的形式挂载，而 Redis 6.0 及更高版本无法替换这样的文件，因此 {{name}} 的哨兵无法保存状态。重启后的哨兵会监控最初的主节点，这种情况未被模拟。请为每个哨兵挂载单独的目录。',
  noteMountedFile:
    '{{path}} 以单个文件的形式挂载，而 Redis 6.0 及更高版本无法替换这样的文件，因此 {{name}} 的哨兵无法保存状态。重启后的哨兵会得到新的 ID，并监控最初的主节点，这种情况未被模拟。请为每个哨兵挂载单独的目录。',
  unknownNetworkPolicy_foreign:
    '{{kind}} {{policy}} 可能限制 {{name}} 的连接。只有标准的 Kubernetes NetworkPolicy 规则会被读取。',
  unknownNetworkPolicy_fix_foreign: '请确认这些 Pod 的所有端口都能相互访问，然后接受此发现。',
  unknownNetworkPolicy_dns:
    'NetworkPolicy {{policy}} 限制了 {{name}} 的出站流量，无法确认有规则允许 DNS，其 Pod 可能无法解析其他节点的名称。',
  unknownNetworkPolicy_fix_dns:
    '请允许访问 kube-system 命名空间的 53 端口（UDP 和 TCP），或提供允许该端口的策略。如果 DNS 服务器在别处且已被允许，请接受此发现。',
  unknownNetworkPolicy_host:
    'NetworkPolicy {{policy}} 选中了 {{name}} 的 Pod，而这些 Pod 使用主机网络。该策略是否阻断它们的连接取决于网络插件。',
  unknownNetworkPolicy_fix_host: '请确认这些 Pod 能相互访问并能访问 DNS，然后接受此发现。',
  unknownNetworkPolicy:
    'NetworkPolicy {{policy}} 限制了 {{name}} 的 Pod，无法确认文件中有规则允许它们与 {{peer}} 通过端口 {{port}} 连接。被阻断的连接不会被模拟。',
  unknownNetworkPolicy_fix: '请允许这些 Pod 之间访问该端口，或提供允许该端口的策略。',
  unknownClusterNodes:
    '创建集群的命令列出了 {{listed}} 个节点，但其中只有 {{servers}} 个能与 {{name}} 对应，因此模拟不完整。',
  unknownClusterNodes_fix: '请改为检查正在运行的集群。',
  unknownMaster: '{{name}} 引用了 {{master}}，但这些文件没有部署它。',
  unknownMaster_fix: '请提供部署主节点及其从节点的文件。',
  unknownChain: '{{name}} 是从节点的从节点，按 {{master}} 的直接从节点模拟。',
  unknownChain_fix: '哨兵只会提升直接从节点，请让 replicaof 指向主节点。',
  unknownImage: '{{name}} 的镜像未知，因此没有检查它。',
  unknownImage_fix:
    '如果它运行服务器，请提供构建该镜像的文件，或检查正在运行的服务器；否则请接受此发现。',
  unknownImage_dockerfile: '不知道 {{name}} 的镜像由哪个 Dockerfile 构建，因此没有检查它。',
  unknownImage_fix_dockerfile:
    '如果该镜像由 {{files}} 构建，请在该文件中加入注释“# image: NAME”，NAME 为镜像名称；否则请检查正在运行的服务器；如果该镜像不运行服务器，请接受此发现。',
  unknownBuildStep:
    '无法理解构建 {{name}} 镜像的一个步骤（{{script}}），它可能修改容器使用的文件。',
  unknownBuildStep_fix:
    '请检查正在运行的服务器。如果该步骤既不修改配置也不修改启动脚本，请接受此发现。',
  unknownPart: '{{name}} 似乎部署了 Redis 或 Valkey，但无法理解它的格式、chart 或 Operator。',
  unknownPart_fix:
    '请检查渲染后的清单、kubectl get all,configmaps -o yaml 的输出，或正在运行的服务器。',
  unknownRelease:
    'Release {{name}} 使用了 Redis 或 Valkey 镜像，但其 chart（{{chart}}）不受支持，因此未作检查。',
  unknownRelease_fix:
    '请渲染该 chart 并检查结果。先替换命令中的大写单词（例如把 CHART 换成 chart 的路径或引用），再运行：{{command}}',
  unknownApiVersion:
    '{{kind}} {{name}} 使用 {{version}}，因此未作检查。目前只支持以下 API 版本：{{versions}}。',
  unknownApiVersion_fix: '请传入一个哨兵或集群节点的地址，以检查正在运行的服务器。',
  noMasterUser:
    '{{name}} 没有设置 {{directive}}，而主节点已禁用 default 用户，因此无法登录主节点。',
  noMasterUser_fix: '请把 {{directive}} 和 {{password}} 设为一个已启用的 ACL 用户的名称和密码。',
  wrongHost: '{{name}} 引用了 {{host}}，但文件中没有服务器使用该名称或地址。',
  wrongHost_fix: '请把它改为 {{master}}，或该服务器的其他名称。',
  ownReplica: '{{name}} 被配置为自己的从节点，因此不接受写入。',
  ownReplica_fix: '启动第一个 Pod 时不要设置 replicaof。',
  chartRejects: 'Helm 无法渲染 {{product}}，因为 {{key}} 缺失、为 null，或与其他值冲突。',
  chartRejects_fix: '请修正 {{key}}。helm template 会显示原因。',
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
  sentinelHostname_detail: '从 Redis 6.2 起，哨兵只有设置了该指令才接受主机名。',
  sentinelHostname_assumed:
    '如果 {{name}} 的哨兵运行 Redis 6.2 或更高版本，它们会在启动时退出，因为它们监控主机名 {{host}}，却没有设置 resolve-hostnames。',
  sentinelHostname_detail_assumed:
    '文件没有说明它们的版本。更早版本的哨兵接受主机名，添加该指令反而会使它退出。',
  sentinelHostname_fix_assumed:
    '请在镜像中运行 redis-server --version。如果是 Redis 6.2 或更高版本，请添加 sentinel resolve-hostnames yes；如果是更早的版本，请接受此问题。',
  containerEnds: '{{name}} 的容器启动时就会退出，因为服务器转入了后台（daemonize yes）。',
  containerEnds_fix: '请不要设置 daemonize yes。',
  repeatedDirective: '{{name}} 无法再次启动，因为届时它的配置中会有两行相同的 {{directive}}。',
  repeatedDirective_possible:
    '{{name}} 可能无法再次启动。在某个运行时才能确定的条件下，届时它的配置中会有两行相同的 {{directive}}。',
  repeatedDirective_assumed:
    '如果 {{name}} 运行 Redis {{since}} 或更高版本，它就无法再次启动，因为届时它的配置中会有两行相同的 {{directive}}。',
  repeatedDirective_detail:
    '文件 {{path}} 在重启后仍然保留，而每次启动都会再次添加这一行。服务器拒绝重复的行，因此之后每次启动都会退出。',
  repeatedDirective_fix:
    '请只把这一行写入文件一次：仅在文件不存在时创建文件，或仅在 grep 找不到该行时追加。不要再通过命令行选项或被包含的文件提供它。如果服务器已经无法启动，请从它的文件中删除重复的行。',
  announcesPlaceholder:
    '{{name}} 的 {{directive}} 是字面文本 {{value}}，因此其他节点无法连接它。服务器不会展开配置文件中的变量。',
  announcesPlaceholder_fix: '请通过命令行选项传入地址，或让启动脚本替换该占位符。',
  announcesLoopback:
    '{{name}} 的 {{directive}} 是 {{value}}，因此其他容器中的节点会连接到自己，而不是它。',
  announcesLoopback_fix: '请通告其他容器可以访问的地址，或让所有节点使用主机网络。',
  announcesHostPort:
    '{{name}} 通告的是容器地址（{{host}}）和端口 {{port}}，但该端口只存在于 Docker 主机上。容器监听的是端口 {{own}}，因此其他节点无法连接所通告的地址。',
  announcesHostPort_fix:
    '请通告端口 {{own}}。如果 Docker 之外的客户端需要这个地址，请保留端口 {{port}}，改为通告 Docker 主机的地址。',
  bindsLoopback: '{{name}} 只监听回环地址，其他容器无法连接它。',
  bindsLoopback_fix:
    '请删除 bind，或把它设为 0.0.0.0。这样其他机器也能访问该服务器，因此除非网络可信，否则请设置密码。',
  unknownProtectedMode:
    '{{name}} 设置了 protected-mode yes 且没有密码。从 Redis 7.0 起，这样的服务器会拒绝其他机器上的从节点、哨兵和客户端，此处未模拟这一点。',
  unknownProtectedMode_fix:
    '请设置密码（客户端、从节点和哨兵也需要它），或提供启动该服务器的命令。',
  protectedMode: '{{name}} 处于保护模式且没有密码，因此会拒绝所有其他容器。',
  protectedMode_fix: `请设置 requirepass 和 masterauth，并为所有客户端和哨兵配置该密码。${dangers.protectedModeOff}`,
  protectedMode_assumed:
    '如果 {{name}} 运行 Redis 7.0 或更高版本，它会拒绝所有其他容器，因为它处于保护模式且没有密码。',
  protectedMode_detail_assumed: '文件没有说明它的版本。在更早的版本中，bind 会关闭保护模式。',
  wrongPort: '{{name}} 连接的是端口 {{port}}，但 {{master}} 监听的是端口 {{own}}。',
  wrongPort_fix: '请使用端口 {{own}}。发布的端口只在容器网络之外有效。',
  otherNetwork: '{{name}} 无法连接 {{master}}，因为它们不在同一个网络中。',
  otherNetwork_fix: '请把两者加入同一个网络。',
  tlsMismatch: '{{name}} 连接时不使用 TLS，但 {{master}} 只接受 TLS。',
  tlsMismatch_fix: '请设置 tls-replication yes，并配置证书。',
  monitorsReplica: '{{name}} 监控的 {{replica}} 是 {{master}} 的从节点。',
  monitorsReplica_fix: '请让 sentinel monitor 指向 {{master}}。',
  sentinelNames:
    '{{name}} 把主节点称为 {{own}}，而 {{first}} 称之为 {{usual}}，因此它们不会一起投票。',
  sentinelNames_fix: '请在每一行 sentinel monitor 中使用同一个名称。',
  sentinelSameId:
    '{{count}} 个哨兵使用了相同的 ID（sentinel myid {{id}}），因此它们会互相忽略，投票时只算一个。',
  sentinelSameId_fix: '请从每个文件中删除 sentinel myid 这一行。哨兵首次启动时会自行生成 ID。',
  scriptSyntax: '{{name}} 运行的脚本（{{script}}）有语法错误。',
  scriptSyntax_fix: '请用 sh -n 检查它。',
  noInstances: '{{name}} 的实例数为 0，不会运行服务器，因此没有检查。',
  noInstances_fix: '如果它通过其他方式扩容，请检查 kubectl get pods -o yaml 的输出。',
  unknownDuplicate: '键 {{key}} 出现了两次，因此没有检查它在第 {{first}} 行的值。',
  unknownDuplicate_fix: '请合并这两处。视工具而定，要么以最后一处为准，要么文件会被拒绝。',
  masterWithoutMasterauth_masterauth:
    '服务器要求认证，但 {{name}} 没有设置 masterauth，故障转移后无法作为从节点重新加入。',
  masterWithoutMasterauth_fix_masterauth:
    '请在包括主节点在内的每台服务器上设置 masterauth。使用 ACL 用户时还需设置 masteruser。',
  masterWithoutMasterauth_masteruser:
    '默认用户已禁用，但 {{name}} 没有设置 masteruser，故障转移后无法作为从节点重新加入。',
  masterWithoutMasterauth_fix_masteruser:
    '请在包括主节点在内的每台服务器上设置 masteruser 和 masterauth。',
  clusterTooSmall:
    '无法创建集群：{{servers}} 个节点、每个主节点 {{replicas}} 个从节点，只能得到 {{masters}} 个主节点，而 redis-cli 要求 3 个。',
  clusterTooSmall_fix: '请增加节点，或减少从节点数。',
  podNotRunning: 'Pod {{name}} 处于 {{phase}} 阶段。',
  podNotRunning_fix: 'kubectl describe pod {{name}} 会给出原因。',
  memoryLimit:
    '{{name}} 的 maxmemory 是 {{maxmemory}} MiB，但 {{key}} 把内存限制为 {{limit}} MiB，因此内核会先终止服务器。',
  memoryLimit_fix:
    '请让 maxmemory 明显低于该限制，或提高限制。maxmemory 低于当前用量时，服务器会淘汰键或拒绝写入。',
  replicaMemoryLimit:
    '{{key}} 把 {{name}} 的内存限制为 {{limit}} MiB，但其主节点可能保存 {{master}} MiB 的数据。',
  replicaMemoryLimit_fix: '请给从节点与主节点同样多的内存。',
  independentPods: '{{name}} 的 {{servers}} 个实例是互不相关的服务器，各自保存不同的键。',
  independentPods_fix:
    '如果它们应保存相同的数据，请为除一个以外的所有实例设置 replicaof，这会丢弃它们自己的键。否则请只运行一个实例，或配置集群。',
  fileEnvironmentIgnored:
    '{{name}} 设置了 REDIS_REPLICATION_MODE，但它在这里不起作用，因此会以主节点身份启动。',
  fileEnvironmentIgnored_fix:
    '请用 --replicaof HOST PORT 启动它，这会丢弃它自己的键。只有 Bitnami 的镜像会读取该变量，而且不能挂载 redis.conf。',
  noteNotServer: '没有发现 {{name}} 会启动服务器，因此没有包含在内。',
  noteProfile:
    '{{name}} 的 profile 未启用，因此没有包含在内。如需包含，请用 --profile {{profile}} 运行 slotscope check。',
  assumeLayers: '这些文件按以下顺序应用：{{files}}。',
  assumeNamesake: '{{path}} 不在所提供的任何卷中，因此假定它就是 {{source}} 处的同名文件。',
  assumeImageBuild: '假定 {{name}} 的镜像由所提供的、基于 {{image}} 的 Dockerfile 构建。',
  assumeFirstStart: '角色和设置取自启动脚本在首次启动、卷为空时的选择。',
  assumeMasterVariable: '{{source}} 的值未知，假定它是主节点的地址。',
  assumePods: '模拟中每个 Pod 独占一台机器。slotscope check 还会测试文件所允许的最差调度结果。',
  assumeNoZones: '文件没有提到可用区，因此不测试可用区故障。',
  assumeFitsLimit: '假定 {{limit}} MiB（{{key}}）能容纳 {{name}} 的数据。',
  assumePlainPort: '{{name}} 只接受 TLS 连接，但模拟时不使用 TLS。',
  assumeNoPasswords: '部分密码或用户未知，因此假定所有登录都能成功。',
  assumeSamePassword: '假定来自 Secret 或变量的密码彼此一致。',
  assumeVariableDefaults: '以下变量不在任何 .env 文件中，假定它们不会覆盖默认值：{{names}}。',
  assumeProduct: '该文件按 {{product}} 的配置读取。',
  assumePodNames:
    '报告中工作负载和 Pod 的名称由 {{name}} 推出。由于设置了 {{key}}，实际名称可能不同。',
  assumeProductDefaults: '假定使用 {{product}} 的以下默认值：{{values}}。',
  assumeLifecycle:
    '{{product}} {{version}} 的探针、钩子和启动脚本按以下版本的行为模拟：{{versions}}。',
  assumeChartImage: '无法确定 {{product}} 在此安装哪个版本的服务器。请通过 image.tag 指明版本。',
  assumeChartVersion:
    '文件没有固定 {{product}} 的确切版本，因此重启测试假定使用以下版本之一：{{versions}}。',
  assumeOtherSentinel:
    '假定新 Pod 能连接到其他 Pod 中的哨兵。如果没有就绪探针，Service 可能把查询发回新 Pod 自身，该 Pod 随后会作为第二个主节点启动，并可能丢失少量写入。',
  assumeHookRace:
    '假定客户端会跟随哨兵切换主节点。删除主节点的 Pod 时，如果该 Pod 中的哨兵先退出，其他客户端可能被阻塞约 20 s。',
  assumeRedisHaScripts:
    '如果哨兵没有 preStop 钩子，它会在主节点的钩子完成故障转移之前退出。假定 split-brain-fix 边车容器会让每次删除 Pod 都推迟一个完整的检查间隔。没有模拟它的修复操作，真实的主节点 Pod 可能比模拟结果晚约 70 s 重新加入。',
  assumeOtherServerUp: '{{name}} 的探针还会查询另一台服务器；假定该服务器在重启期间也能响应。',
  assumeUnusedKey: '使用这些 values 时，chart 不会用到 {{key}}。',
  assumeNoSentinelChart: '该 chart 不能部署哨兵，因此自动故障转移需要换用其他 chart。',
  assumeNoOperator: '没有模拟 Kubernetes Operator，因此未测试由它执行的重启、修复和故障转移。',
  assumeReplicasAttached:
    '假定从节点已连接到主节点，尽管该 Kubernetes Operator 的某些版本会把它们启动为独立的主节点。',
};
