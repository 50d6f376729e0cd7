import { definitions, chinese as dangers, withoutSafeguard } from '../../i18n/dangers/chinese.ts';
import type { Translated } from '../../i18n/Translated.ts';
import type { english } from './english.ts';

export const chinese: Translated<typeof english> = {
  cannotSimulate: '无法模拟此部署：{{reason}}',
  notAsWritten: '在修复文件中的错误之前，不能指望故障转移正常工作。',
  nothingTested: '没有测试任何故障或补救措施。',
  assumePartialView:
    '输入可能只反映部署的一部分或网络分区的一侧，或没有显示可用的主节点，因此模拟可能与实际部署不同。',
  assumeStopped: '输入只表明无法连接 {{names}}，模拟中按已停止处理。',
  assumeOmitted: '模拟中不包含这些镜像无法识别的容器：{{names}}。',
  if_assumeStopped_other: '如果 {{names}} 已停止：{{text}}',
  unlessSentinels: '如果有哨兵监控它，则此结论不成立。',
  noSentinelShown: '输入中没有哨兵；没有哨兵就没有自动故障转移。',
  showSentinels: '如果已有哨兵，请同时提供 sentinel.conf。',
  imageNotRead:
    '无法识别以下容器的镜像，因此没有对其所在的部署测试任何故障、重启或升级：{{names}}。',
  sources: '来源：{{names}}。',
  unknownDeployment: '这些来源没有描述部署，因此没有测试任何故障。',
  unknownDeployment_fix: '请同时提供服务器地址、CLUSTER NODES 的输出或部署文件。',
  adviceNodeList: '节点角色在创建集群时才确定，因此请提供某个节点的地址或 CLUSTER NODES 的输出。',
  adviceCounts: '请提供服务器或哨兵的地址、CLUSTER NODES 的输出，或每个节点的配置文件。',
  dockerHost: 'Docker 宿主机',
  oneHost: '同一台机器',
  machineOfPod: '{{pod}} 所在的机器',
  eachSinglePoint: '{{nodes}} 各自都是单点故障。其中任何一个故障时，{{outcome}}。',
  thenItsKeys: '对其键的写入会失败',
  oneOfMasters: '{{node}} 是单点故障。它故障时，对其键的写入会失败。',
  assumeNoOtherNodes: '无法识别 {{names}}，此结果假定其中没有运行从节点或哨兵。',
  adviceIndependent:
    '如果这些 Pod 应当保存相同的数据，请只保留一个主节点，其余用 replicaof 启动，并用三个哨兵监控主节点。新的从节点会丢弃自己原有的键。此修复未经模拟。',
  adviceOneHost:
    '请用 Swarm、Kubernetes 或每台机器一个 Compose 文件，把服务器部署到不同的机器上。如果本来就只打算用一台机器，请用 --purpose development 运行 slotscope check，或按 ID 接受此项结果。',
  advicePinned: '不要把实例固定在一台机器上，并添加强制规则使它们分开。',
  renamedCommand: '{{file}}:{{line}} 的 rename-command 隐藏了哨兵要用的命令。',
  renamedCommand_fix: '请删除该行，或添加对应的 sentinel rename-command。',
  shared_machine: '{{nodes}} 可能全部运行在一台机器上。该机器故障时，写入会停止。',
  shared_zone: '{{nodes}} 可能全部运行在一个可用区。该可用区故障时，写入会停止。',
  sharedByKey:
    '{{key}} 没有要求 {{nodes}} 分开，因此它们可能全部运行在一台机器上。该机器故障时，写入会停止。',
  spread_machine: '请添加强制规则，使实例位于不同的机器上，并确认该规则能选中这些实例。',
  spread_zone: '请添加强制规则，使实例位于不同的可用区，并确认该规则能选中这些实例。',
  quorumOfAll:
    '共有 {{known}} 个哨兵，而 quorum 为 {{quorum}}，因此只要有一个哨兵宕机，就无法故障转移。',
  quorumOfAll_fix: '请至少运行 3 个哨兵，并把 quorum 设为其中的多数。',
  quorumTooHigh_other:
    'quorum 为 {{quorum}}，但只有 {{count}} 个哨兵监控 {{master}}，因此故障转移永远无法开始。',
  setInFiles:
    '请在文件（或用来渲染文件的 values）中把 {{directive}} 设为 {{value}}。下面的命令只修改运行中的部署，重启后可能失效。',
  alsoInFiles: '请同时在文件中修改 {{directive}}，因为用命令做的修改在重启后可能失效。',
  otherFailures_other: '另有 {{count}} 种故障的结果相同。',
  unknownFailures: '有 {{count}} 种故障没有结论。',
  unknownFailures_detail:
    '此部署规模过大，无法逐一模拟故障；而在有节点宕机、从节点正在同步或槽无人负责时，按节点数推算并不可靠。',
  otherRestarts_other: '另有 {{count}} 种已测试的重启因同一原因失败。',
  fromSettings: '此结论由配置推出，未经模拟。',
  and: '{{some}} 和 {{last}}',
  set: '设置 {{settings}}。',
  add: '添加 {{settings}}。',
  tested: '已验证：{{result}}',
  simulatedOnly: '此修复只经过模拟。在模拟中，{{result}}',
  simulatedFix: '此修复只经过模拟。在模拟中，此后发生同样的故障，写入在 {{length}} 后恢复。',
  simulatedHarmless: '此修复只经过模拟。在模拟中，此后同样的故障不会中断写入。',
  simulatedRestartFix: '此修复只经过模拟。在模拟中，同样的重启不再造成损害。',
  simulatedSafe: '此结果依赖于模拟中的替代项。在模拟中，每种故障后写入都能在 {{length}} 内恢复。',
  simulatedRestartsPassed: '模拟的重启最多使写入中断 {{length}}，没有造成其他损害。',
  simulatedRestartsFailed: '模拟的 {{all}} 种重启中有 {{some}} 种会丢失数据或使部署无法恢复。',
  simulatedRestartsUnknown: '模拟的 {{all}} 种重启中有 {{some}} 种的结果未知。',
  simulatedOtherRestarts: '另有 {{count}} 种模拟的重启因同一原因失败。',
  testedMaster: '主节点故障后，写入在 {{outage}} 后恢复。',
  testedMasterOnly:
    '主节点故障后，写入在 {{outage}} 后恢复；但这些节点共用的机器故障后，写入无法恢复。',
  testedMachine: '即使在规则允许的最差放置下，一台机器故障后，写入也会在 {{outage}} 后恢复。',
  testedZone: '即使在规则允许的最差放置下，一个可用区故障后，写入也会在 {{outage}} 后恢复。',
  testedAcceptsWrites: '部署随后可以接受写入。',
  testedProblemGone: '此修改消除了该问题，部署随后可以接受写入。',
  testedOtherErrors: '此修改消除了该问题，但文件中的其他错误仍然存在。',
  testedRestart: '同样的重启不再造成损害。',
  conditionResolving:
    '它需要 Redis 6.2 或更高版本，而文件没有指明版本。更早的哨兵遇到 resolve-hostnames 会退出，而且不用它也能接受主机名，因此请先在镜像中运行 redis-server --version。',
  conditionWritable:
    '从文件中看不出 {{names}} 的用户能否写入数据卷。请先检查其属主和权限：服务器无法创建 AOF 时会退出，无法保存快照时会拒绝写入。',
  conditionUnexamined: '{{version}} 不在已考察的版本之列，因此请先用修改后的配置试启动。',
  conditionOperatorSentinel:
    '它要求 Operator 的 RedisReplication 具有 sentinel 字段，因此请先运行 kubectl explain redisreplication.spec.sentinel。',
  effectStackFormat:
    'max_replicas_per_node 需要文件格式 {{format}}，因而需要 Docker Engine 19.03 或更高版本。',
  effectClaimSize:
    '每个卷申领向默认的 StorageClass 申请 {{size}}。请把它提高到数据集大小的至少三倍，因为磁盘写满后服务器会拒绝写入。',
  effectUnprotected: `${dangers.protectedModeOff}否则请改为设置 requirepass 和 masterauth。`,
  effectNoMinReplicas: withoutSafeguard('min-replicas-to-write', 'replication'),
  effectReplaced:
    '对运行中的部署，这会删除 {{removed}}，并以新的空卷和不同的 Service 创建 {{added}}。请先备份并迁移数据，再把新的主机名告知客户端。',
  effectUnusedKeys: '此后，你在 {{keys}} 下的配置不再生效。',
  effectNewReplicas: '对运行中的部署，这会添加 {{names}}，每个新的从节点都需要全量同步。',
  effectNewSentinels: '对运行中的部署，这会添加 {{names}}。',
  effectNewNodes: '对运行中的集群，这会添加 {{names}}，它们不会自行加入集群。',
  effectJoinMasters_other: `请用 redis-cli --cluster add-node 把其中 {{count}} 个作为主节点加入，再用 --cluster rebalance --cluster-use-empty-masters 为它们分配槽。${definitions.rebalance}`,
  effectJoinReplicas_other:
    '请用 redis-cli --cluster add-node --cluster-slave 把其中 {{count}} 个作为从节点加入，该命令会选择从节点最少的主节点。',
  effectNewNodesByKey:
    '对运行中的集群，这会添加 {{names}}；只有同时设置 {{key}} 下的配置，它们才会加入。这一点未经测试，因此请用 CLUSTER NODES 确认每个主节点都有从节点。',
  effectNewNodesByOperator:
    '对运行中的集群，这会添加 {{names}}。Operator 必须按角色把它们加入集群，这一点未经测试。',
  effectRestarts: '此修改要重启 {{names}} 才会生效。',
  effectEmpty: `服务器重启后没有数据，因此请先备份数据。${dangers.restartWithoutDataRisk}`,
  effectEmptyInTurn:
    '服务器重启后没有数据。请逐个重启并等待全量同步完成，重启主节点之前先做故障转移。',
  effectAof: definitions.enableAof,
  effectNewClaims:
    'Kubernetes 不允许给现有的 StatefulSet 添加新的卷申领，因此请先用 --cascade=orphan 删除该 StatefulSet。',
  effectNewVolume:
    '新的卷是空的，因此请先备份数据；或者逐个替换服务器，并在替换主节点之前先做故障转移。',
  effectVolumeOwner:
    '不以 root 启动的服务器（例如 Bitnami 的镜像）需要其用户可写的卷：在 Docker 中使用命名卷，在 Kubernetes 中设置 securityContext.fsGroup。',
  effectNodesConf: `丢失 nodes.conf 后重启的节点不再属于集群，也不会同步。请备份数据，逐个处理节点，遇到主节点时先做故障转移。可以在它启动前把 nodes.conf 复制到新的位置；也可以用 redis-cli --cluster add-node --cluster-slave 重新加入，并在其他每个节点上对其旧 ID 执行 CLUSTER FORGET。等它完成全量同步后再处理下一个节点。${definitions.clusterForget}`,
  effectPending:
    '无法按规则放置的 Pod 会一直处于 Pending 状态，因此请确认机器数量足够。先启动新 Pod 再停止旧 Pod 的滚动更新还需要多一台机器。',
  effectSentinelFile: '保留了已重写配置文件的哨兵会忽略此修改，需要执行 SENTINEL SET。',
  effectAskSentinels: '客户端必须向哨兵查询主节点，因为固定地址不会随故障转移而改变。',
  effectSameRestart:
    '应用此修改时，运行中的服务器会按现有的脚本重启，因此请在主节点重启之前先做故障转移。',
  onlyDataVolume:
    '{{name}} 的数据有持久卷，但 nodes.conf 没有，因此被替换的节点会以新的节点 ID 重启，不再属于原集群。',
  adviceNodesConfKey:
    '请把 {{key}} 设为 true，并在同级的 nodeConfVolumeClaimTemplate 中声明一个卷。此修复未经模拟。',
  adviceNodesConfPath: '请把 cluster-config-file 设为数据目录中的路径。此修复未经模拟。',
  adviceOverride: '使用 {{product}} 时，请通过 {{keys}} 提供自己的脚本。',
  adviceOwnScript:
    '损害来自 Chart 或 Operator（{{product}}）自带的脚本，目前没有已知的配置可以替换它。请在计划重启之前先对主节点做故障转移，或接受此项结果。',
  adviceOtherProduct:
    '{{product}} 没有自动故障转移。请改用带哨兵或集群的 Chart 或资源，这意味着新的 Pod、卷和主机名，并且需要迁移数据。',
  assumeOneDeployment: '假定这些文件描述的是同一个部署：{{names}}。',
  assumeStaysDown: '发生故障的进程不再启动。自动重启可能使它以空数据恢复，这种情况没有模拟。',
  assumeSmallDataset:
    '模拟重启时使用可以立即加载和同步的小数据集，新的 Pod 或容器在 {{seconds}} s 后启动。',
  assumeScriptLogins: '假定探针、钩子和启动脚本拥有所需的密码和证书。',
  assumeRollout: '滚动更新每次替换一个 Pod，逐个处理工作负载，并等待每个 Pod 就绪。',
  acceptedByComment: '{{file}}:{{line}} 的注释已接受此项结果。',
  acceptedCache: '缓存允许丢失数据。',
  acceptedRestart: '开发环境允许在重启后丢失数据或需要修复。',
  acceptedVersion: '开发环境允许运行故障转移和重启行为未经考察的版本。',
  acceptedDevelopment: '开发环境允许在服务器或机器故障时停止服务。',
  unknownPurpose: '无法识别此注释中的用途“{{value}}”，因此没有应用。',
  unknownPurpose_fix:
    '请填写 cache、development 或 durable。如果文件中有多个部署，请加上斜杠和部署名称，例如 cache/sessions。',
  mixedSources: '只有部分来源描述的是集群，因此以下来源作为单独的部署检查：{{names}}。',
  mixedSources_fix:
    '如果所有服务器都属于同一个集群，请在每台上设置 cluster-enabled yes。只有空节点才能加入集群，因此请先备份已有键的服务器。否则，请分别检查每个部署。',
  unknownOtherDeployment: '{{source}} 描述的是另一个部署或集群，没有对其进行检查。',
  unknownOtherDeployment_fix: '请单独检查每个部署的来源。',
  evictsKeys:
    '用途为 durable，但主节点达到 maxmemory 时，maxmemory-policy {{policy}} 会淘汰键而不报错。',
  evictsKeys_fix:
    '请把 maxmemory-policy 设为 noeviction 并监控内存，因为此后内存已满的主节点会拒绝写入。',
  evictsExpiringKeys:
    '用途为 durable，但主节点达到 maxmemory 时，maxmemory-policy {{policy}} 会淘汰带 TTL 的键。',
  evictsExpiringKeys_fix:
    '除非所有带 TTL 的键都允许丢失，否则请把 maxmemory-policy 设为 noeviction。',
  unknownEviction: '用途为 durable，但 maxmemory-policy 的值未知，因此服务器可能淘汰键。',
  unknownEviction_fix: '请提供该值，或把 maxmemory-policy 设为 noeviction。',
  unknownDurability: '用途为 durable，但没有模拟任何重启，因此无法确定数据在重启后是否保留。',
  unknownDurability_fix:
    '请检查部署这些服务器的 Compose、Kubernetes 或 Helm 文件。如果没有这类文件，或者 Pod 由 Operator 重启，请确认每台服务器都设置了 appendonly yes 并使用持久磁盘，然后接受此项结果。',
  noteSkipped: '没有任何被检查的部署使用以下文件，因此已跳过：{{names}}。',
  noteUnusedId: 'ID {{id}} 没有对应的检查结果。',
  noteUnusedKind: 'ID {{id}} 没有对应的检查结果。如果文件中有多个部署，注释需要写出完整的 ID。',
  legend: '在模拟中，{{entries}}。',
  legendEntry: '{{name}} 是 {{address}}',
  if_assumeOmitted_other: '如果 {{names}} 没有运行此部署的节点：{{text}}',
  ifGuessIsRight: '如果下面的推测成立：{{text}}',
  guess: '此结果取决于一项推测。{{guess}}',
  ifAssumed: '如果确实如此：{{text}}',
  afterStopped: '请先按第一条检查结果处理已停止的主节点。{{text}}',
};
