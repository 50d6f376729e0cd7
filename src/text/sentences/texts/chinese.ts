import { definitions, chinese as dangers } from '../../i18n/dangers/chinese.ts';
import type { Translated } from '../../i18n/Translated.ts';
import { chinese as deployments } from '../deployments/chinese.ts';
import { chinese as failoverSettings } from '../failoverSettings/chinese.ts';
import { chinese as logs } from '../logs/chinese.ts';
import { chinese as nodeLists } from '../nodeLists/chinese.ts';
import { chinese as reachability } from '../reachability/chinese.ts';
import { chinese as replies } from '../replies/chinese.ts';
import type { english } from './english.ts';

export const chinese: Translated<typeof english> = {
  ...deployments,
  ...failoverSettings,
  ...logs,
  ...nodeLists,
  ...reachability,
  ...replies,
  is_unknown:
    '无法识别这段文本：请提供 CLUSTER NODES 或 INFO 的输出、redis.conf、sentinel.conf、Compose、Kubernetes 或 Helm 文件，或日志。',
  is_answer:
    "这是某条命令的回复，不包含部署信息。请粘贴 CLUSTER NODES、INFO 或 CONFIG GET '*' 的输出。",
  is_clusterInfo: '这是 CLUSTER INFO，其中没有节点：请粘贴 CLUSTER NODES 的输出来打开你的集群。',
  is_slowlog: '这是 SLOWLOG 的输出，无法作为流量重放。',
  is_info: '这是 INFO 的输出，已应用其中包含的配置。',
  is_sentinelLog: '这是哨兵日志：模拟包含该哨兵监控的主节点。',
  slowCount_other: '以下 {{count}} 条命令在执行期间都阻塞了其他所有客户端：',
  slowCommand: '{{ms}} ms：{{command}}',
  infoLinkUp: '该服务器是 {{master}} 的从节点，连接正常。',
  infoLinkDown: '该服务器是 {{master}} 的从节点：连接已断开 {{seconds}} s。',
  infoLinkNever: '该服务器是 {{master}} 的从节点：连接已断开。',
  infoStaleSentinel:
    '如果连接断开的时间比主节点被判定下线早 10 × down-after-milliseconds 以上，哨兵就不会提升该从节点。',
  infoStaleCluster:
    '只有断开时间小于 cluster-node-timeout ×（cluster-replica-validity-factor + 1）+ repl-ping-replica-period 时，该从节点才能发起选举。系数为 0 时取消此限制。',
  infoNever: '该从节点的 replica-priority 为 0，哨兵永远不会提升它。',
  infoOfCluster:
    "要打开这个集群，请粘贴 CLUSTER NODES 的输出；要导入全部配置，请粘贴 CONFIG GET '*' 的输出。",
  logWatches: '该哨兵监控位于 {{address}} 的 {{name}}。',
  logWatchesQuorum: '该哨兵监控位于 {{address}} 的 {{name}}，法定人数为 {{quorum}}。',
  logSwitched: '主节点 {{name}} 切换到了 {{address}}。',
  abortNoGoodReplica:
    '{{name}} 的故障转移已中止（{{event}}）。所有从节点都不符合条件：已下线、5 s 没有响应、replica-priority 为 0，或在主节点被判定下线前已断开超过 10 × down-after-milliseconds。',
  abortNotElected:
    '{{name}} 的故障转移已中止（{{event}}）。该哨兵没有在 10 s（或更短的 failover-timeout）内获得足够票数。其他哨兵无法连通，或已投给别的哨兵。',
  abortReplicaTimeout:
    '{{name}} 的故障转移已中止（{{event}}）。选中的从节点没有在 failover-timeout 内成为主节点：它无法连通，或不允许哨兵执行 SLAVEOF NO ONE。',
  logNoReplica: '这些日志没有提到该主节点的任何从节点，哨兵可能从未发现从节点。',
  logReplicasDown: '根据此日志，以下从节点已下线：{{replicas}}。',
  confRefused: '服务器拒绝第 {{line}} 行的 {{name}}（{{reason}}）。',
  confRefused_fix: '请更正或删除该行。配置中有无效指令时，服务器无法启动。',
  unknownSize: '该配置的指令超过 {{max}} 条，因此没有读取。',
  unknownSize_fix: '请提供较短的文件，例如去掉其中的 ACL 用户。',
  confRefused_comment: '服务器拒绝第 {{line}} 行的 {{name}}，因为其后的注释会被当作参数。',
  confRefused_fix_comment: '请把注释移到单独的一行。',
  confRefused_mark: '文件以字节顺序标记开头，服务器会因此无法启动。',
  confRefused_fix_mark: '请把文件另存为不带 BOM 的 UTF-8。',
  confRefused_hostname:
    'Redis 6.2 或更高版本的哨兵会拒绝第 {{line}} 行的 {{name}}，因为文件使用了主机名，却没有启用 resolve-hostnames（{{reason}}）。',
  confRefused_fix_hostname:
    '请使用 IP 地址，或添加 sentinel resolve-hostnames yes。更早版本的哨兵接受主机名，添加该指令反而会使它退出。',
  confRefusedSecret_comment: '服务器拒绝第 {{line}} 行的 {{name}}，因为其后的注释会被当作参数。',
  confRefusedSecret_fix_comment: '请把注释移到单独的一行。',
  confRefusedSecret: '服务器拒绝第 {{line}} 行的 {{name}}。',
  confRefusedSecret_fix: '请检查参数的个数和引号。',
  confNotInVersion: '第 {{line}} 行设置了 {{directive}}，但 {{version}} 不支持它。',
  confNotInVersion_fix:
    '请删除该行，或改用支持它的版本。配置中有未知的指令或取值时，服务器无法启动。',
  confNotInVersion_assumed:
    '第 {{line}} 行设置了 {{directive}}，因此服务器如果运行 {{version}} 就无法启动。',
  confNotInVersion_detail_assumed: '该版本是假定的，因为镜像标签没有写明版本。',
  confNotInVersion_fix_assumed:
    '请在镜像中运行 redis-server --version 或 valkey-server --version。如果该版本没有此指令，请删除这一行；否则请把版本写入镜像标签。',
  unknownVersionDirective: '无法确定 {{version}} 是否接受第 {{line}} 行的 {{directive}}。',
  unknownVersionDirective_fix: '请用这一行配置启动该版本。如果它不接受该行，就会退出。',
  confUnknown: '第 {{line}} 行设置的 {{name}} 不是 Redis 或 Valkey 的指令。',
  confUnknown_fix:
    '请对照所用版本的 redis.conf 核对名称。除非某个模块定义了该指令，或较新的补丁版本加入了它，否则服务器无法启动。',
  confUnknown_misspelt: '第 {{line}} 行设置的 {{name}} 不是 Redis 或 Valkey 的指令。',
  confUnknown_fix_misspelt:
    '请更正拼写。最相近的指令是 {{similar}}。除非某个模块定义了该指令，否则服务器无法启动。',
  confUnknown_newer: '第 {{line}} 行设置了 {{name}}，Slotscope 不认识这条指令。',
  confUnknown_detail_newer:
    '服务器可能比指令已全部核对过的版本更新，而且该名称与任何已知指令都不相近。模拟时会忽略该行。',
  confUnknown_fix_newer: '请用这一行配置启动你的版本。如果服务器能启动，就说明它支持该指令。',
  openClusterBus: '{{name}} 无法启动，因为 {{version}} 拒绝在没有 TLS 的情况下开放集群总线。',
  openClusterBus_detail:
    '从 Redis 8.12 起，cluster-bus-port-protected-mode 默认为 yes。如果没有 tls-cluster yes，任何能访问总线端口的主机都可以加入集群。',
  openClusterBus_fix:
    '请在每个节点上设置 tls-cluster yes 并配置证书。如果只有可信主机能访问总线端口，也可以改为设置 cluster-bus-port-protected-mode no。',
  openClusterBus_possible:
    '{{name}} 在 {{version}} 上可能无法启动，因为读到的配置既没有 tls-cluster yes，也没有 cluster-bus-port-protected-mode no。',
  openClusterBus_floating:
    '如果 {{name}} 的镜像是 Redis 8.12，它将无法启动，因为该版本拒绝在没有 TLS 的情况下开放集群总线。',
  openClusterBus_detail_floating:
    '镜像标签没有写明版本，而已知的最新版本是 {{version}}。因此，现在正常运行的集群可能在镜像更新后无法启动。',
  openClusterBus_fix_floating:
    '请在镜像标签中写明正在使用的版本。使用 Redis 8.12 之前，请设置 tls-cluster yes 并配置证书；如果只有可信主机能访问总线端口，也可以设置 cluster-bus-port-protected-mode no。较旧的版本可能会拒绝后一条指令。',
  openClusterBus_stated:
    '{{name}} 设置了 cluster-bus-port-protected-mode yes，因此没有 tls-cluster yes 就无法启动。',
  openClusterBus_fix_stated:
    '请在每个节点上设置 tls-cluster yes 并配置证书。如果只有可信主机能访问总线端口，也可以改为设置 cluster-bus-port-protected-mode no。',
  unknownIncludedFile: '第 {{line}} 行包含的 {{path}} 未被读取，因此其中的设置未知。',
  unknownIncludedFile_fix: '请一并提供该文件，或检查正在运行的服务器。',
  confUnknownLine: '第 {{line}} 行不是 Redis 或 Valkey 的指令。',
  confUnknownLine_detail: '该行可能含有密码，因此不在此显示。',
  confUnknownLine_fix: '请把指令和它的值写在同一行并用空格分隔，或删除该行，否则服务器无法启动。',
  confNoMasterauth: '{{names}} 设置了 requirepass，但没有设置 masterauth。',
  confNoMasterauth_detail:
    '这样的节点无法从需要密码的主节点同步，故障转移后以从节点身份恢复的原主节点也是如此。',
  confNoMasterauth_fix: '请在包括主节点在内的所有节点上设置 masterauth。',
  confStaleMasterauth: '{{names}} 的 masterauth 与主节点的 requirepass 不一致。',
  confStaleMasterauth_detail:
    '已建立的复制连接不受影响，但这些节点在重连或故障转移后无法通过认证。未读取 ACL 规则为 default 用户添加的其他密码。',
  confStaleMasterauth_fix:
    '请用 CONFIG SET 为所有节点设置相同的 requirepass 和 masterauth，并用 CONFIG REWRITE 保存。如果 requirepass 有变化，客户端和哨兵也需要新密码。',
  replyMastersDiffer: '各哨兵报告的 {{name}} 主节点不一致。',
  replyMastersDiffer_detail: '各哨兵及其报告的主节点：{{list}}。',
  replyMastersDiffer_fix: `故障转移期间这种情况会持续几秒，请再检查一次。如果仍然存在，请选定要保留数据的主节点，并让所有哨兵以 {{name}} 为名监控它。${definitions.monitorAgain}`,
  infoReplicaDown: '从节点 {{address}} 与主节点 {{master}} 的连接已断开 {{seconds}} s。',
  infoReplicaDown_fix:
    '请在从节点的日志中查找原因。常见原因有主节点不可达、masterauth 错误和全量同步失败。',
  infoReplicaNever: '从节点 {{address}} 从未与主节点 {{master}} 完成同步。',
  infoReplicaNever_detail:
    '主节点宕机时，集群不会提升该从节点；哨兵则可能提升它，从而丢失主节点的数据。',
  infoReplicaNever_fix:
    '请在从节点的日志中查找原因。常见原因有主节点不可达、masterauth 错误和全量同步失败。',
  versionSyncFails:
    '从节点 {{replica}} 无法同步：{{version}} 无法加载其主节点（{{masterVersion}}）的快照。',
  versionSyncFails_detail:
    '从节点会无限重试。Redis 从节点会先清空自己的数据，之后仍可能被提升为主节点。',
  versionSyncFails_fix: '请将该从节点升级到 {{masterVersion}}。',
  versionNextSync:
    '从节点 {{replica}} 的下一次全量同步将会失败：{{version}} 无法加载其主节点（{{masterVersion}}）的快照。',
  versionNextSync_detail:
    '复制链路目前正常，只是因为部分重同步可以跨版本进行。Redis 从节点在拒绝快照之前会先清空数据，之后仍可能被提升为主节点。',
  versionNextSync_fix: '请将该从节点升级到 {{masterVersion}}。',
  versionAfterFailover:
    '从节点 {{replica}} 运行 {{version}}，其主节点运行 {{masterVersion}}。故障转移后，原主节点可能无法加载新主节点的快照。',
  versionAfterFailover_fix: '请完成升级，使所有服务器运行同一版本。',
  versionAddresses:
    '{{valkey}} 与 {{redis}} 在同一集群中运行，因此 Valkey 节点向客户端返回的 Redis 节点地址无效。',
  versionAddresses_detail: 'Valkey 节点写出的 nodes.conf 还会导致其无法重启。',
  versionAddresses_fix: '请让所有节点运行同一产品，并在重启每个 Valkey 节点之前修复其 nodes.conf。',
  unknownVersionAddresses:
    '{{valkey}} 与 {{redis}} 在同一集群中运行，该组合未经测试。与 Redis 8.8 混用时，Valkey 9.1 会向客户端返回无效地址。',
  unknownVersionAddresses_fix: '请在 Valkey 节点上检查 CLUSTER SLOTS 中的主机地址。',
  unknownVersionSync:
    '无法确定从节点 {{replica}}（{{version}}）能否加载其主节点（{{masterVersion}}）的快照。',
  unknownVersionSync_detail:
    '可能是其中一个版本未经核对，也可能是结果取决于数据中是否有 Stream 或带 TTL 的哈希字段。',
  unknownVersionSync_fix: '请将该从节点升级到 {{masterVersion}}。',
  unknownVersionSeries:
    '{{version}} 不在已核对的版本之列，因此按 {{server}} 模拟的结果可能不适用。',
  unknownVersionSeries_detail: '它的指令、RDB 格式，以及它在故障转移和重启时的行为都未经核对。',
  unknownVersionSeries_fix: '请另建一套相同的部署来确认这些结果。',
  unknownVersion: '各服务器运行的版本不同（{{versions}}），且部分服务器的版本未知。',
  unknownVersion_fix: '请提供每台服务器的 INFO，或使用 slotscope check --discover。',
  infoSeveralMasters: '有 {{count}} 个主节点回复了 INFO（{{names}}），可能发生了脑裂。',
  infoSeveralMasters_detail:
    '它们都接受写入，模拟时各自带有自己的从节点。它们也可能是各自独立的服务器，或同一集群中的节点。',
  infoSeveralMasters_fix: `如果它们本应保存相同的键，请选定要保留其数据的主节点，再把其余节点设为该主节点的从节点。否则请分别检查每个部署，或提供 CLUSTER NODES 的输出。${definitions.replicate}`,
  infoUnlisted: '从节点 {{address}} 没有连接到主节点。',
  infoUnlisted_detail: '主节点的 INFO 中没有列出该从节点。',
  infoUnlisted_fix: '请检查该从节点是否在运行，并在其日志中查找原因。',
  is_serverLog:
    '这是服务器日志。要模拟该部署，请同时提供 redis.conf、INFO 或 CLUSTER NODES 的输出。',
  is_messages:
    '这些是错误消息。要模拟该部署，请同时提供 redis.conf、INFO 或 CLUSTER NODES 的输出。',
  is_deployment: '这是部署文件。',
  is_refused: '无法从该文件中读出部署。',
  is_commandLine: '这是服务器的启动命令。',
  is_sentinelAnswer: '这是 SENTINEL 命令的输出。',
  seenToo: '{{others}} 也是如此。',
  loggedAt: '记录时间为 {{at}}。',
  seen_other: '共记录 {{count}} 次，最后一次在 {{at}}。',
  replyDown: '哨兵已将 {{address}} 标记为下线。',
  replyDown_fix: `如果该节点仍在运行，请检查它是否接受哨兵的 auth-pass；否则请重启它。没有 AOF 的主节点要等故障转移之后再重启。${dangers.restartWithoutDataRisk}在重置哨兵之前，已移除的节点仍会留在列表中。${definitions.sentinelReset}`,
  replyLinkDown: '从节点 {{address}} 与主节点的连接已断开。',
  replyLinkDown_fix: '请在从节点的日志中查找原因。',
  infoLinkDown_fix: '请检查主节点是否可达、masterauth 是否正确。从节点的日志会给出原因。',
  infoLinkNever_fix: '请检查 replicaof、masterauth 以及主节点是否可达。',
  infoSyncing: '从节点 {{address}} 尚未完成同步（state={{state}}）。',
  infoSyncing_fix: '如果全量同步反复重试，请检查 client-output-buffer-limit 和 repl-timeout。',
  infoLag: '从节点 {{address}} 已有 {{seconds}} s 没有确认数据。',
  infoLag_fix: '请检查其负载和网络连接。',
  infoLoading: '服务器正在加载数据集，加载完成前会拒绝所有读写（LOADING）。',
  infoLoading_fix:
    '请等到 INFO persistence 显示 loading:0。重启会使加载从头开始，因此不要让探针或进程管理器重启该服务器。默认情况下，哨兵和集群不会因为主节点正在加载而进行故障转移。',
  infoLoading_detail: '服务器在启动后加载数据集，从节点在全量同步时也会加载。',
  infoLoading_detail_progress: '它已加载 {{percent}} %，预计还需要 {{seconds}} s。',
  infoSaveFailed: '上一次后台保存失败，服务器默认会拒绝写入（MISCONF）。',
  infoSaveFailed_fix: '请释放磁盘空间或内存，检查 dir 的权限，然后执行 BGSAVE。',
  infoAofFailed: '上一次写入 AOF 失败，服务器会拒绝写入。',
  infoAofFailed_fix: '请释放磁盘空间或修复磁盘。',
  infoRewriteFailed: '上一次 AOF 重写失败。',
  infoRewriteFailed_fix: '请释放磁盘空间或内存，然后执行 BGREWRITEAOF。',
  infoMemoryFull:
    '服务器已使用 maxmemory 的 {{percent}}%；策略为 noeviction，达到上限时会拒绝写入。',
  infoMemoryFull_fix:
    '如果机器有空闲内存，请调高 maxmemory。如果允许丢失键，也可以改用会淘汰键的 maxmemory-policy。',
  infoEvicted: '服务器为了不超过 maxmemory 已淘汰过键（evicted_keys:{{evicted}}）。',
  infoEvicted_fix:
    '对缓存来说这是正常的。否则请增加内存或分片，并把 maxmemory-policy 设为 noeviction。此后内存用满时，服务器会拒绝写入。',
  infoMemoryFull_noTtl:
    '服务器已使用 maxmemory 的 {{percent}}%，达到上限时会拒绝写入（OOM），因为 {{policy}} 只淘汰设置了 TTL 的键，而没有任何键设置 TTL。',
  infoMemoryFull_fix_noTtl:
    '请调高 maxmemory、删除键或为键设置 TTL。只有在任何键都可以丢失时，才选择 allkeys- 策略。',
  infoMemoryFull_clients:
    '服务器已使用 maxmemory 的 {{percent}}%，其中很大一部分是客户端缓冲区；达到上限时会拒绝写入（OOM）。',
  infoMemoryFull_fix_clients: '请先减小客户端的缓冲区，否则增加的内存也会被它们占满。',
  infoOomErrors: '服务器启动以来曾因达到 maxmemory 而拒绝命令（errorstat_OOM:count={{errors}}）。',
  infoOomErrors_fix:
    '如果该计数仍在增长，请调高 maxmemory 或删除键。volatile- 策略只能淘汰设置了 TTL 的键。',
  infoOomErrors_clients:
    '服务器曾因达到 maxmemory 而拒绝命令（errorstat_OOM:count={{errors}}），而客户端缓冲区占用了其中很大一部分内存。',
  infoOomErrors_fix_clients: '请先减小客户端的缓冲区，否则增加的内存也会被它们占满。',
  infoEvicted_clients:
    '服务器为了不超过 maxmemory 已淘汰过键（evicted_keys:{{evicted}}），而客户端缓冲区占用了其中很大一部分内存。',
  infoEvicted_fix_clients: '请先减小客户端的缓冲区，否则增加的内存也会被它们占满。',
  infoClientBuffers: '客户端缓冲区占用了 maxmemory 的 {{percent}}%，留给键的内存因此减少。',
  infoClientBuffers_detail:
    '常见原因是某个客户端不读取回复（例如停滞的 MONITOR 或订阅者），其输出缓冲区不断增长。',
  infoClientBuffers_fix:
    '请在 CLIENT LIST 中找出 omem 或 tot-mem 最大的客户端，并用 CLIENT KILL 关闭。可用 client-output-buffer-limit 或（Redis 7.0 起）maxmemory-clients 限制其缓冲区。',
  infoClientBuffers_list:
    '一个客户端的输出缓冲区中有 {{blocks}} 个尚未发送的回复块（client_longest_output_list）。',
  infoClientBuffers_fix_list:
    '请在 CLIENT LIST 中找出 oll 最大的客户端。如果它不是从节点，请用 CLIENT KILL 关闭它，并为其类别设置 client-output-buffer-limit。',
  infoClientBuffers_largest:
    '一个客户端的输出缓冲区最近达到过 {{mebibytes}} MiB（client_recent_max_output_buffer）。',
  infoClientBuffers_fix_largest:
    '请在 CLIENT LIST 中找出 omem 最大的客户端。如果其缓冲区持续增长且它不是从节点，请用 CLIENT KILL 关闭它，并为其类别设置 client-output-buffer-limit。',
  infoClientLimit:
    '服务器有 {{connections}} 个连接（包括发出查询的连接），而 maxclients 为 {{maxclients}}，因此会拒绝更多连接。',
  infoClientLimit_fix:
    '请通过仍然打开的连接用 CLIENT KILL 关闭空闲连接，或调高 maxclients。然后找出建立这些连接的应用，并使用连接池。',
  infoEmptyMaster: '主节点 {{address}} 没有哈希槽，因此不存放键，也没有投票权。',
  infoEmptyMaster_fix: `请用 redis-cli --cluster rebalance {{address}} --cluster-use-empty-masters 为它分配槽，或把它设为从节点。${definitions.rebalance}`,
  infoUnevenSlots: '哈希槽分布不均：主节点 {{address}} 有 {{slots}} 个，平均应为 {{even}} 个。',
  infoUnevenSlots_fix: `如果并非有意如此，请运行 redis-cli --cluster rebalance {{address}}。${definitions.rebalance}`,
  infoRejected: '服务器启动以来拒绝过连接（rejected_connections:{{rejected}}）。',
  infoRejected_fix: '请调高 maxclients 或使用连接池。',
  infoClusterDown: '被查询的节点报告集群已不可用（cluster_state:fail）。',
  infoClusterDown_fix: '请在 CLUSTER NODES 中查找故障的主节点和未分配的槽。',
  abortNoGoodReplica_fix:
    '在哨兵上运行 {{list}}，它会显示每个从节点的标志、复制连接和优先级。然后把命令及其输出连同这段文本一起重新检查。',
  abortNotElected_fix: `请用 SENTINEL CKQUORUM 确认多数哨兵可达。在重置其他哨兵之前，已移除的哨兵仍会计入总数。${definitions.sentinelReset}`,
  abortReplicaTimeout_fix:
    '请检查哨兵的 auth-pass 和 ACL 权限，以及 SLAVEOF、CONFIG 是否被 rename-command 改名。',
  logNoQuorum: '该哨兵已将 {{name}} 标记为下线，但日志中没有达到法定人数的记录（+odown）。',
  logNoQuorum_fix: '请执行 SENTINEL CKQUORUM，并检查哨兵之间以及到主节点是否连通。',
  assumeServer: '未给出服务器版本，因此模拟 {{server}}。',
  assumeNearestServer: '{{given}} 按最接近的受支持版本 {{server}} 模拟。',
  assumeDifferences_redis810:
    '没有与真实的 Redis 8.10 做过对比。它的 RDB 格式更新，redis-cli 重新分片时使用原子槽迁移。这些都没有模拟。',
  assumeDifferences_redis812:
    '没有与真实的 Redis 8.12 做过对比。它的 RDB 格式更新，重新分片时使用原子槽迁移，并修复了从节点更换分片以及故障转移后跟随另一个从节点的问题。这些都没有模拟。',
  assumeDifferences_valkey92:
    '没有与真实的 Valkey 9.2 做过对比。它的 RDB 格式更新，选票分散后会更快重试选举，还提供集群从节点优先级、无 fork 快照、复制压缩和复制限流。这些都没有模拟。',
  assumeFloatingTag:
    '镜像标签 {{tag}} 按其最新版本 {{version}} 处理。较早拉取的镜像可能是更旧的版本。',
  assumeOneServer:
    '与 {{versions}} 最接近的受支持版本之间无法同步，因此所有节点都按 {{server}} 模拟。真实版本能否同步，根据它们的 RDB 格式判断。',
  assumeIgnored: '{{server}} 的模拟不支持以下指令，已将其忽略：{{names}}。',
  assumeLastDeployment: '各来源关于 Cluster 的设置互相矛盾，以 {{source}} 为准。',
  assumeCluster: '设置了集群指令，因此假定 cluster-enabled yes。',
  assumeNoFailover: '未发现 Cluster 或哨兵，因此假定没有自动故障转移。',
  assumeClusterSize: '未给出节点数，假定有 {{masters}} 个主节点（每个主节点 {{count}} 个从节点）。',
  assumeClusterFiles:
    '这 {{servers}} 个节点的文件没有说明角色和所在机器，因此假定有 {{masters}} 个主节点（每个主节点 {{count}} 个从节点）。',
  assumeClusterRoles:
    '{{servers}} 台服务器按 {{masters}} 个主节点模拟（每个主节点 {{count}} 个从节点）。',
  assumeReplicas: '未列出从节点，假定每个主节点有 {{count}} 个从节点。',
  assumeNoOtherReplicas: '假定主节点只有已发现的从节点。',
  assumeNoChain: '从节点的从节点按主节点的直接从节点模拟。',
  assumeInSync: '即使日志报告了复制问题，模拟开始时所有从节点也都已同步。',
  assumeUnsynced:
    '未完成同步的从节点在模拟中保持为空，方法是让它使用主节点会拒绝的登录信息。真实的从节点可能有旧数据，也可能稍后完成同步。',
  assumeOtherMark: '迁移中的哈希槽涉及两个节点，但只读取了其中一个，假定另一个节点也标记了该槽。',
  assumeNoAddress_other:
    '{{count}} 个主节点（包括 {{id}}）已失去地址，模拟中以已停止的节点代替。真实的节点无法重启，也可能永远不会发生故障转移。',
  assumeForgotten_other:
    '{{count}} 个节点（包括 {{id}}）已失去地址，无法重启，因此模拟中不包含这些节点。',
  assumeSentinels: '未给出哨兵数量，假定为 {{count}} 个。',
  assumeQuorum: '未给出 {{name}} 的法定人数，假定为 {{quorum}}。',
  assumeDefault: '未给出 {{name}}，假定为默认值 {{value}} ms。',
  assumeDefaultSettings: '未读取到的指令均取默认值。',
  assumeLastValue: '以下指令在各来源中不一致，自身取值未知的服务器使用最后一个值：{{names}}。',
  assumeOwnMachines: '假定每个未给出地址的节点独占一台机器。',
  assumeMachinePerIp: '假定每个地址对应一台独立的机器，但地址不同的容器也可能共用一台机器。',
  assumeHostnames: '主机名被分配了模拟的 IP 地址，并假定节点下线时仍可解析。',
  assumeLoopback: '已知地址都是回环地址，因此假定所有节点都在同一台机器上。',
  assumeSentinelsBeside: '假定未给出地址的哨兵与其他哨兵一样，和某个服务器共用一台机器。',
  assumeUnprotected: '已关闭 protected-mode，否则它会拒绝运行在另一台机器上的模拟客户端。',
  assumeAclUser: '各来源都没有定义 {{name}} 指定的 ACL 用户，假定认证能够成功。',
  assumeRequirepass: '假定服务器要求的密码与 masterauth 相同。',
  assumeMasterauth: '假定从节点的 masterauth 是主节点的密码。',
  assumeAuthPass: '假定哨兵的 auth-pass 是服务器的密码。',
  assumeWorkload:
    '假定负载为 {{clients}} 个客户端，每秒共发送 {{rate}} 条命令，其中 {{writes}}% 是写命令。',
  assumeNetwork: '假定所有机器位于同一站点，往返时间为 {{rtt}} ms。',
};
