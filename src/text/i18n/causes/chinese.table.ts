import { definitions, chinese as dangers, withoutSafeguard } from '../dangers/chinese.ts';
import type { Advice, CauseText } from '../../../model/protocol/causes/CauseRow.ts';
import type { CauseId } from '../../../model/protocol/causes/causes.table.ts';
import type { AdvisedCause, CauseWith, ForeseeableCause } from './english.table.ts';

/**
 * The type of the Chinese cause texts. It requires the same advice fields as the English texts
 * have.
 */
type Words = Readonly<Record<CauseId, CauseText>> &
  Readonly<Record<AdvisedCause, { readonly advice: Advice }>> &
  Readonly<Record<CauseWith<'inCluster'>, { readonly inCluster: Advice }>> &
  Readonly<Record<CauseWith<'withSentinels'>, { readonly withSentinels: Advice }>> &
  Readonly<Record<ForeseeableCause, { readonly beforehand: string }>>;

const BY_HAND: Advice = {
  do: '重启 {{node}}。也可以在 {{sentinel}} 上执行 SENTINEL FAILOVER {{name}}。',
  loses: definitions.sentinelFailover,
};

const RESTART_MASTER = `只有 {{master}} 的数据已写入磁盘时才重启它。${dangers.restartWithoutDataRisk}`;

export const CHINESE_CAUSES: Words = {
  followsItself: {
    why: '它被配置成了自己的从节点',
    advice: { do: '在 {{node}} 上用 REPLICAOF 指定另一个主节点。', loses: definitions.replicate },
    inCluster: {
      do: '在 {{node}} 上执行 CLUSTER REPLICATE，指定某个主节点的节点 ID。',
      loses: definitions.replicate,
    },
  },
  nothingListens: {
    why: '它配置的主节点地址上没有服务器',
    advice: {
      do: '在 {{node}} 上执行 REPLICAOF，指定正确的主机和端口。',
      loses: definitions.replicate,
    },
    inCluster: {
      do: '在 {{node}} 上执行 CLUSTER MEET，指定 {{master}} 的新地址。然后在 {{node}} 上执行 CLUSTER REPLICATE，指定 {{master}} 的节点 ID。',
      loses: `${definitions.clusterMeet}${definitions.replicate}`,
    },
  },
  masterDown: { why: '它的主节点没有运行' },
  masterOutOfReach: { why: '它与主节点之间存在网络分区' },
  masterSilent: { why: '它的主节点已暂停，无法响应' },
  masterBusy: { why: '它的主节点被一条慢命令阻塞，无法响应' },
  masterFull: {
    why: '{{master}} 的连接数已达到 maxclients',
    advice: { do: '在 {{master}} 上调大 maxclients，或关闭部分客户端连接。', loses: null },
  },
  masterNotBound: {
    why: '{{master}} 的 bind 配置项不包含从节点所连接的地址',
    advice: {
      do: '把该地址加入 {{master}} 的 bind 配置项。这样其他机器也能访问它，因此请保持保护模式开启或设置密码。',
      loses: null,
    },
  },
  turnedAway: {
    why: '{{master}} 处于保护模式，只接受回环地址的连接',
    advice: {
      do: `为所有节点设置密码（requirepass 与 masterauth），之后客户端也需要该密码。${dangers.protectedModeOff}`,
      loses: null,
    },
  },
  masterMisconfigured: {
    why: '{{master}} 上一次快照保存失败，连 PING 也拒绝（MISCONF）',
    advice: { do: '为 {{master}} 腾出磁盘空间，然后在其上执行 BGSAVE。', loses: null },
  },
  noMasterauth: {
    why: '{{master}} 要求密码，但 {{node}} 没有配置 masterauth（NOAUTH）',
    advice: {
      do: '在 {{node}} 上用 CONFIG SET 将 masterauth 设为 {{master}} 的 requirepass。',
      loses: null,
    },
  },
  wrongMasterauth: {
    why: '它的 masterauth 与 {{master}} 的密码不符（WRONGPASS）',
    advice: {
      do: '在 {{node}} 上用 CONFIG SET 将 masterauth 设为 {{master}} 的 requirepass。',
      loses: null,
    },
  },
  needlessMasterauth: {
    why: '它发送了密码（masterauth），但 {{master}} 没有设置密码，因此握手失败',
    advice: {
      do: '清空 {{node}} 的 masterauth。如果改为给 {{master}} 设置同样的 requirepass，它的客户端也需要该密码。',
      loses: null,
    },
  },
  noRightToSync: {
    why: '它使用的用户无权从 {{master}} 复制数据（NOPERM）',
    advice: {
      do: '在 {{master}} 上用 ACL SETUSER 为 {{node}} 的 masteruser 授予 +psync +replconf +ping。',
      loses: null,
    },
  },
  masterLoading: { why: '{{master}} 仍在加载自己的数据' },
  masterOrphaned: { why: '{{master}} 自己也是从节点，并且未与它的主节点同步' },
  sourceDiskFull: {
    why: '{{master}} 的磁盘已满，无法生成全量同步所需的快照',
    advice: {
      do: '为 {{master}} 腾出磁盘空间，或将其 repl-diskless-sync 设为 yes。',
      loses: null,
    },
  },
  targetDiskFull: {
    why: '它需要先把快照写入自己的磁盘，而磁盘已满',
    advice: { do: '为 {{node}} 腾出磁盘空间。', loses: null },
  },
  snapshotUnwritable: {
    why: '{{master}} 运行 Valkey 9.1，且有带 TTL 的哈希字段，无法写入发给 Redis 或旧版 Valkey 的快照',
    advice: { do: '将 {{node}} 重启为 Valkey 9.1。', loses: null },
  },
  snapshotUnreadable: {
    why: '它的服务器版本无法加载 {{master}} 的快照',
    advice: {
      do: '用 {{master}} 的服务器版本重启 {{node}}。在它完成同步之前不要提升它。',
      loses: null,
    },
  },
  outputOverflow: {
    why: '它跟不上写入速度，{{master}} 因此断开了连接（client-output-buffer-limit）',
    advice: {
      do: '在 {{master}} 上调大从节点的 client-output-buffer-limit。这会占用主节点更多内存。',
      loses: null,
    },
  },
  streamStalled: {
    why: '网络故障之后，到 {{master}} 的连接因 TCP 重传退避而停滞',
    advice: {
      do: '复制会在一两分钟内自行恢复。要立即重连，请在 {{node}} 上执行 CLIENT KILL TYPE master。',
      loses: null,
    },
  },
  slowSnapshot: {
    why: '它在等待 {{master}} 上缓慢的快照',
    advice: {
      do: '该快照已运行 {{have}} s。观察 {{master}} 的 INFO persistence 中的 current_save_keys_processed。如果它增长极慢，请检查磁盘和 rdb-key-save-delay，并终止该快照：Valkey 8.1 及以上用 BGSAVE CANCEL，其他版本对子进程执行 kill -USR1。',
      loses: null,
    },
  },
  slowRewrite: {
    why: '它在等待 {{master}} 上缓慢的 AOF 重写',
    advice: {
      do: '该重写已运行 {{have}} s，而服务器同一时间只运行一个子进程。观察 {{master}} 的 INFO persistence 中的 current_save_keys_processed。如果它增长极慢，请检查磁盘和 rdb-key-save-delay。',
      loses: null,
    },
  },
  loadOutlastsTimeout: {
    why: '它的加载时间超过 repl-timeout，被 {{master}} 断开',
    advice: {
      do: '加载快照需要 {{have}} s，而 repl-timeout 是 {{need}} s。在 {{master}} 及其从节点上用 CONFIG SET 把它调到远大于加载时间。否则只要加载期间的写入超过 repl-backlog-size，全量同步就会重来。',
      loses: null,
    },
  },
  connectPending: {
    why: '它在 {{master}} 不可达时发起的连接没有得到应答，至今仍在等待',
    advice: {
      do: '{{node}} 会在 TCP 重传时连上，或在 repl-timeout（{{need}} s）之后重新发起连接。重启 {{node}} 可以立即重连，但会丢弃它未保存的数据。',
      loses: null,
    },
  },
  busy: {
    why: '它正忙于执行 {{command}}，无法响应',
    ofScript: {
      do: '如果脚本一直不结束，在 {{node}} 上执行 {{killCommand}}。脚本尚未写入，终止它不会改变数据。',
      loses: null,
    },
    ofWritingScript: {
      do: '脚本已经写入数据，无法终止。如果它一直不结束，在 {{node}} 上执行 SHUTDOWN NOSAVE。',
      loses: definitions.shutdownNoSave,
    },
  },
  passwordWanted: { why: '它要求密码认证，而模拟客户端没有正确的密码' },
  filesGone: {
    why: '它重启时丢失了 nodes.conf，因此没有其他节点的信息，也不负责任何槽',
    advice: {
      do: '请把 nodes.conf 放在持久存储上。否则，每更换一个节点，都要先用 CLUSTER MEET 和 CLUSTER REPLICATE 将它加入集群，再更换下一个。',
      loses: `${definitions.clusterMeet}${definitions.replicate}`,
    },
  },
  ownersForgotten: {
    why: '部分槽所属的主节点已被 CLUSTER FORGET 从它的节点表中移除',
    advice: {
      do: '60 s 后 {{node}} 会重新发现这些节点。要立即恢复，请在 {{node}} 上对每个地址执行 CLUSTER MEET。',
      loses: definitions.clusterMeet,
    },
  },
  notJoined: {
    why: '它还没有加入覆盖其余槽的集群（cluster_state:fail）',
    advice: {
      do: '确认各节点能连通彼此的集群总线端口（默认为客户端端口加 10 000），然后重新执行 CLUSTER MEET，因为握手超时后不会重试。只有在没有其他节点持有其余的槽时，才分配这些槽。',
      loses: definitions.clusterMeet,
    },
  },
  slotsUncovered: {
    why: '部分槽没有可用的主节点（cluster_state:fail）',
    advice: {
      do: '恢复这些槽的主节点，或把它们分配给其他主节点。也可以将 cluster-require-full-coverage 设为 no，让其余的槽保持可用。',
      loses: '重新分配的槽是空的，原主节点上这些槽的键会丢失。',
    },
  },
  peersMoved: {
    why: '它仍在用旧地址连接其他主节点（cluster_state:fail）',
    advice: {
      do: '在 {{node}} 上对每个新地址执行 CLUSTER MEET。然后在仍连接旧地址的每个从节点上执行 CLUSTER REPLICATE。',
      loses: `${definitions.clusterMeet}${definitions.replicate}`,
    },
  },
  inMinority: { why: '它无法连通多数主节点（cluster_state:fail）' },
  outOfMemory: {
    why: '内存已达到 maxmemory，且无法淘汰任何键',
    advice: {
      do: '如果机器有空闲内存，在 {{node}} 上调大 maxmemory；也可以改用会淘汰键的 maxmemory-policy。',
      loses: '淘汰会删除已有的键，为新键腾出空间。',
    },
  },
  misconfigured: {
    why: '上一次快照保存失败，因此它返回 MISCONF（stop-writes-on-bgsave-error）',
    advice: {
      do: '腾出磁盘空间后执行 BGSAVE。将 stop-writes-on-bgsave-error 设为 no 也能继续写入。',
      loses: withoutSafeguard('stop-writes-on-bgsave-error', 'persistence'),
    },
  },
  aofStuck: {
    why: '它的磁盘已满，无法写入 AOF 文件（MISCONF）',
    advice: { do: '腾出磁盘空间后，节点会自行恢复。', loses: null },
  },
  writtenReplica: {
    why: '它现在是从节点，但只配置了该地址的客户端仍在向它写入（READONLY）',
    advice: {
      do: '让客户端改连 {{master}}。通过哨兵发现主节点的客户端会自动切换。',
      loses: null,
    },
  },
  tooFewReplicas: {
    why: 'min-replicas-to-write 要求 {{need}} 个从节点保持同步，当前为 {{have}} 个',
    advice: {
      do: '恢复主节点的从节点。也可以将 min-replicas-to-write 设为 0，在没有从节点时继续接受写入。',
      loses: withoutSafeguard('min-replicas-to-write', 'replication'),
    },
  },
  loading: { why: '它正在从磁盘加载数据' },
  clientsPaused: {
    why: '它的客户端已被暂停（CLIENT PAUSE）',
    advice: { do: '在 {{node}} 上执行 CLIENT UNPAUSE 即可恢复。', loses: null },
  },
  masterNotFail: { why: '它还没有将 {{master}} 标记为 FAIL' },
  noReplicaFailover: {
    why: '它配置了 cluster-replica-no-failover yes',
    advice: {
      do: '在 {{node}} 上执行 CONFIG SET cluster-replica-no-failover no。',
      loses: null,
    },
  },
  masterWithoutSlots: { why: '它的主节点不负责任何槽，无需接管' },
  masterTakenForReplica: {
    why: '它还不知道 {{master}} 已成为主节点，因此看不到可接管的槽',
    advice: {
      do: '恢复或重启 {{master}}，让它通告自己的新角色。',
      loses: dangers.restartWithoutDataRisk,
    },
  },
  neverInSync: {
    why: '它还没有完成与 {{master}} 的首次同步',
    advice: {
      do: '重启 {{master}}。不要将 cluster-replica-validity-factor 设为 0。',
      loses: '否则 {{node}} 会以现有数据当选，{{master}} 的其他键会全部丢失。',
    },
    beforehand: '先让 {{node}} 与 {{master}} 完成同步。',
  },
  dataTooOld: {
    why: '它上次收到 {{master}} 的消息已是 {{age}} 前，超出了 cluster-replica-validity-factor 允许的时长',
    advice: {
      do: `${RESTART_MASTER}也可以将 cluster-replica-validity-factor 设为 0，让 {{node}} 以现有数据发起选举。`,
      loses: `但 {{master}} 在 {{node}} 断开之后接受的写入会丢失。${withoutSafeguard('cluster-replica-validity-factor', 'election')}`,
    },
    beforehand: '让 {{node}} 重新连上 {{master}}。',
  },
  waitingDelay: { why: '选举等待尚未结束' },
  waitingVotes: { why: '票数不足' },
  expired: { why: '本次选举已超时，需等待一段时间才能重试' },
  oldEpoch: { why: '请求中的纪元已过时' },
  alreadyVoted: { why: '它在该纪元已投过票' },
  candidateIsMaster: { why: '候选者是主节点' },
  masterUnknown: { why: '它不知道候选者的主节点是哪个节点' },
  masterIsUp: { why: '它没有将 {{master}} 标记为 FAIL' },
  voterStarting: { why: '它启动还不到 2 s，可能尚未获知最新配置' },
  votedRecently: { why: '它在 2 × cluster-node-timeout 内已为该主节点的从节点投过票' },
  slotEpochNewer: { why: '某个槽已属于配置纪元更大的主节点' },
  tooFewMasters: {
    why: '故障转移需要持有槽的主节点过半（{{need}} 个）同意，目前只有 {{have}} 个能投票',
    beforehand: `自动故障转移至少需要三个正在运行且持有槽的主节点。请添加分片；如果有主节点宕机，请重启它。${dangers.restartWithoutDataRisk}`,
  },
  mastersApart: {
    why: '网络分区隔开了 {{node}} 与其他主节点：它需要 {{need}} 票，但只能连通 {{have}} 个主节点',
    advice: { do: '修复网络。', loses: null },
  },
  noSentinel: {
    why: '没有运行中的哨兵在监控它',
    advice: { do: '重启 {{node}}。', loses: null },
  },
  noAuthPass: {
    why: '{{sentinel}} 没有 {{master}} 的正确密码（NOAUTH），因此无法监控该主节点',
    advice: {
      do: '在每个哨兵上执行 SENTINEL SET {{name}} auth-pass，设为 {{master}} 的密码（requirepass）。',
      loses: null,
    },
  },
  inTilt: { why: '{{sentinel}} 检测到时钟跳变或进程卡顿，30 s 内不采取任何行动（TILT）' },
  tooFewAgree: {
    why: '法定人数为 {{need}}，但只有 {{have}} 个哨兵能确认下线',
    advice: BY_HAND,
    beforehand:
      '再启动一个哨兵，或在每个哨兵上执行 SENTINEL SET {{name}} quorum {{have}}。法定人数越小，越容易发生误切换。',
  },
  tooFewVote: {
    why: '选举需要 {{need}} 票（过半数），但只有 {{have}} 个哨兵能投票',
    advice: BY_HAND,
    beforehand: `再启动一个哨兵。在重置其他哨兵之前，已移除的哨兵仍会计入总数。${definitions.sentinelReset}`,
  },
  sentinelsApart: {
    why: '需要 {{need}} 个监控它的哨兵，但网络分区中 {{sentinel}} 所在的一侧只有 {{have}} 个',
    advice: { do: '修复网络。', loses: null },
  },
  sentinelsStrange: {
    why: '哨兵还没有互相发现，而它们只能通过 {{master}} 及其从节点发现彼此',
    advice: {
      do: `${RESTART_MASTER}现在不要重置哨兵。${dangers.sentinelResetRisk}`,
      loses: null,
    },
  },
  noReplica: {
    why: '它没有从节点',
    advice: { do: '重启 {{master}}。', loses: null },
    beforehand: '添加从节点。',
  },
  noGoodReplica: { why: '它的从节点都不能被提升' },
  orderRefused: {
    why: '选中的从节点 {{node}} 没有执行 SLAVEOF NO ONE',
    advice: {
      do: '请允许 {{sentinel}} 执行该命令：检查 rename-command 和所用用户的 ACL 权限。',
      loses: null,
    },
  },
  commandRefused: {
    why: '{{node}} 不接受提升所需的 {{command}}',
    advice: {
      do: '哨兵会把该命令和 SLAVEOF 放在同一个事务中发送。如果它被重命名，请在每个哨兵上执行 SENTINEL SET {{name}} rename-command，并给出原名和新名。否则请在所有服务器上启用该命令，并在哨兵所用用户的 ACL 中允许它。',
      loses: null,
    },
  },
  chosenGone: {
    why: '{{sentinel}} 选中了 {{node}}，但收不到它的响应',
    advice: { do: '恢复 {{node}}。', loses: null },
  },
  emptyReplica: {
    why: '哨兵会提升 {{node}}，而它启动后从未完成同步，只有 {{keys}} 个键',
    advice: {
      do: '保留 {{master}} 的数据文件并重启它。不要执行 SENTINEL FAILOVER。',
      loses: '否则 {{node}} 会以现有数据成为主节点，其他键会全部丢失。',
    },
  },
  waitingRetry: {
    why: '发起过故障转移或给其他哨兵投过票的哨兵，要等 2 × failover-timeout 才会重试',
    advice: {
      do: '在 {{sentinel}} 上执行 SENTINEL FAILOVER {{name}}，立即执行故障转移。',
      loses: definitions.sentinelFailover,
    },
  },
  downAfterBelowReconnect: {
    why: '主节点 {{age}} 无响应，哨兵就判定它下线；但哨兵每秒只尝试连接一次，连上新主节点可能需要更久',
    advice: {
      do: '在每个哨兵上执行 SENTINEL SET {{name}} down-after-milliseconds，设为 2000 或更大。',
      loses: null,
    },
  },
  exitOnReplicatedWrite: {
    why: '它无法把数据写入磁盘，此时从节点收到下一条复制的写命令就会退出',
    advice: {
      do: '先释放 {{node}} 的磁盘空间，再重启它。磁盘写满时，它还会再次退出。',
      loses: null,
    },
  },
  exitOnAofWrite: {
    why: '它无法把 AOF 文件写入磁盘',
    advice: {
      do: '先释放 {{node}} 的磁盘空间，再重启它。磁盘写满时，它还会再次退出。',
      loses: null,
    },
  },
  exitOnNodesConfWrite: {
    why: '它无法把 nodes.conf 写入磁盘',
    advice: {
      do: '先释放 {{node}} 的磁盘空间，再重启它。磁盘写满时，它还会再次退出。',
      loses: null,
    },
  },
  exitOnFailedCommand: {
    why: '来自主节点或 AOF 的一条命令执行失败（propagation-error-behavior）',
    advice: {
      do: '在 {{node}} 的日志中找到这条命令，排除它出错的原因，再重启 {{node}}。',
      loses: null,
    },
  },
  exitOnDataFile: {
    why: '它无法加载数据文件',
    advice: {
      do: '在 {{node}} 的日志中查看原因；文件不变，它还会再次退出。修复或替换文件之前，先复制一份。',
      loses: '修复会丢弃损坏的部分；主节点带着较少的数据启动，还会覆盖从节点的数据。',
    },
  },
  exitOnConfiguration: {
    why: '它的配置有错误',
    advice: {
      do: '改正 {{node}} 的日志指出的那一行，再重启它。',
      loses: null,
    },
  },
  exitOnRequest: {
    why: 'SENTINEL SIMULATE-FAILURE 要求它崩溃',
  },
  timeoutTooShort: {
    why: '一次响应需要 {{have}} ms，而节点的等待时间达到 cluster-node-timeout（{{need}} ms）的一半就会断开连接',
    advice: {
      do: '在每个节点上执行 CONFIG SET cluster-node-timeout {{enough}}，调大超时。',
      loses: null,
    },
  },
  downAfterTooShort: {
    why: '一次响应需要 {{have}} ms，而哨兵的等待时间达到 down-after-milliseconds（{{need}} ms）的一半就会断开连接',
    advice: {
      do: '在每个哨兵上执行 SENTINEL SET {{name}} down-after-milliseconds {{enough}}，调大超时。',
      loses: null,
    },
  },
  wrongAddress: {
    why: '重定向（MOVED）给出的地址不是它监听的地址',
    advice: {
      do: '检查 {{node}} 的 cluster-announce-ip、cluster-announce-port 和 cluster-announce-hostname，以及所有节点的 cluster-preferred-endpoint-type。',
      loses: null,
    },
  },
  notFollowing: {
    why: '它收到了 MOVED 重定向，却没有转向目标节点',
    advice: {
      do: '请改用支持 Redis Cluster 的客户端库。使用 redis-cli 时请加上 -c。',
      loses: null,
    },
  },
  writingReplica: {
    why: '它在向从节点写入（READONLY）',
    advice: {
      do: '让应用查询当前主节点，而不是使用固定地址。支持 Redis Cluster 或哨兵的客户端库都会这样做。',
      loses: null,
    },
  },
  notLoggedIn: {
    why: '它没有提供密码（NOAUTH）',
    advice: { do: '让应用通过 AUTH 提供密码，或使用 redis-cli -a。', loses: null },
  },
  withoutRights: {
    why: '它使用的用户没有执行该命令的权限（NOPERM）',
    advice: {
      do: '在每个节点上用 ACL SETUSER 授予该权限，或让应用改用其他用户登录。',
      loses: null,
    },
  },
  acrossSlots: {
    why: '它的一条命令涉及多个槽的键（CROSSSLOT）',
    advice: {
      do: '为相关的键使用相同的哈希标签，例如 {user7}:name 和 {user7}:mail。',
      loses: null,
    },
  },
  unheeded: {
    why: '它收到 {{error}} 后忽略错误，仍在持续重试',
    advice: {
      do: '让应用在每次出错后退避重试，并在错误持续时告警。',
      loses: null,
    },
  },
  replicationCycle: {
    why: '环中的节点（{{others}}）互相复制，因此其中没有主节点',
    advice: {
      do: '在 {{node}} 上执行 REPLICAOF NO ONE，它的数据是环中最完整的。',
      loses: `${definitions.promoteReplica}${definitions.replicate}`,
    },
    withSentinels: {
      do: '在 {{node}} 上执行 REPLICAOF NO ONE，它的数据是环中最完整的。如果有哨兵为 {{name}} 报告了另一个主节点，请先从所有哨兵中移除该记录，提升之后再让它们监控 {{node}}。',
      loses: `${definitions.promoteReplica}${definitions.monitorAgain}`,
    },
    inCluster: {
      do: '在 {{node}} 上执行 CLUSTER REPLICATE，指定某个主节点的节点 ID。',
      loses: definitions.replicate,
    },
  },
  differentMasters: {
    why: '它们为 {{name}} 报告了不同的主节点（{{others}}），因此询问不同哨兵的客户端会把写入发往不同的地址',
    advice: {
      do: '选定要保留数据的主节点，并让所有哨兵以 {{name}} 为名监控它。',
      loses: definitions.monitorAgain,
    },
  },
  repeatedOverflow: {
    why: '它在 {{master}} 上的输出缓冲区反复超过 client-output-buffer-limit',
    advice: {
      do: '在 {{master}} 上调大从节点的 client-output-buffer-limit。这会占用主节点更多内存。',
      loses: null,
    },
  },
  replTimeoutTooShort: {
    why: '它的 repl-timeout 是 {{have}} s，而空闲的主节点每 {{need}} s 才向它发送心跳（repl-ping-replica-period）',
    advice: {
      do: '在 {{node}} 上用 CONFIG SET 把 repl-timeout 调到远大于 {{need}} s。默认值是 60 s。',
      loses: null,
    },
  },
  linkKilled: {
    why: '有客户端命令反复关闭这条连接',
    advice: {
      do: '找出发送 {{command}} 的脚本或工具，用 TYPE normal 把它限制在普通客户端上。',
      loses: null,
    },
  },
  linkInterrupted: {
    why: '连接在 60 s 内至少中断了 3 次',
    advice: {
      do: '查看 {{node}} 和 {{master}} 的日志以确定原因。检查两者之间的网络，以及两边的 repl-timeout。',
      loses: null,
    },
  },
  sendBufferLimit: {
    why: '排队等待发往其他节点的消息反复超过 cluster-link-sendbuf-limit（{{have}} 字节）',
    advice: {
      do: '在 {{node}} 上调大 cluster-link-sendbuf-limit，或减少发布的数据量。PUBLISH 会把每条消息发给所有节点，而 SPUBLISH 只在分片内传播。',
      loses: null,
    },
  },
  pingsUnanswered: {
    why: '{{others}} 将它标记为故障后又重新连通，这在 60 s 内至少发生了 3 次',
    advice: {
      do: '检查 {{node}} 与 {{others}} 之间的网络，包括集群总线端口。若要容忍短暂中断，可在所有节点上调大 cluster-node-timeout。',
      loses: null,
    },
  },
  connectionLimit: {
    why: '连接数已达到 maxclients（{{need}}）',
    advice: {
      do: '通过已建立的连接调大 {{node}} 的 maxclients，或用 CLIENT LIST 找出空闲连接并用 CLIENT KILL 关闭。配置项 timeout 可以自动关闭空闲连接。',
      loses: null,
    },
  },
  sentinelConnectionLimit: {
    why: '连接数已达到 maxclients（{{need}}）',
    advice: {
      do: '请找出连接 {{node}} 后不关闭连接的应用。要允许更多连接，请在 sentinel.conf 中调大 maxclients 并重启 {{node}}，重启也会关闭这些连接。',
      loses: null,
    },
  },
  handoverWithoutSlots: {
    why: '{{master}} 没有哈希槽，而从节点只会为拥有哈希槽的主节点发起选举',
    advice: {
      do: '先给 {{master}} 分配哈希槽。',
      loses: null,
    },
  },
  handoverUnanswered: {
    why: '{{master}} 没有响应暂停写入的请求',
    advice: {
      do: '恢复 {{master}} 以及它与 {{node}} 之间的集群总线，然后重试。在 {{node}} 上执行 CLUSTER FAILOVER FORCE 则不需要主节点参与。',
      loses: definitions.forcedFailover,
    },
  },
  handoverNotInSync: {
    why: '从节点没有及时追上 {{master}} 的复制偏移量',
    advice: {
      do: '等 {{master}} 的 INFO replication 显示从节点在线且已追平后，再次执行 {{command}}。',
      loses: null,
    },
  },
  handoverWithoutVotes: {
    why: '{{node}} 没有得到多数主节点的投票',
    advice: {
      do: `确认 {{node}} 能连通多数主节点，然后重试。最后的手段是在 {{node}} 上执行 CLUSTER FAILOVER TAKEOVER。`,
      loses: definitions.takeover,
    },
  },
  down: { why: '它已下线', advice: { do: '恢复 {{node}}。', loses: null } },
  outOfReach: {
    why: '网络分区把它与 {{sentinel}} 隔开了',
    advice: {
      do: '{{node}} 仍在运行。请恢复它与哨兵之间的网络。',
      loses: null,
    },
  },
  rejectsPassword: {
    why: '它拒绝 {{sentinel}} 的密码（NOAUTH）',
    advice: {
      do: '哨兵对主节点及其从节点只使用一个密码。为 {{node}} 设置与 {{master}} 相同的 requirepass 或 ACL 用户，并写入配置文件。之后它的客户端也需要该密码。然后在每个哨兵上用 SENTINEL SET {{name}} auth-pass 设置该密码，这也会让哨兵立即重新登录。',
      loses: null,
    },
  },
  rejectsPing: {
    why: '它对 {{sentinel}} 的 PING 回复 {{error}}',
    advice: {
      do: '以哨兵所用的用户向 {{node}} 发送 PING，并排除错误信息指出的原因。',
      loses: null,
    },
  },
  disconnected: { why: '哨兵与该从节点的连接刚刚断开' },
  silent: { why: '该从节点已有 5 s 没有响应' },
  priorityZero: {
    why: '它的 replica-priority 为 0',
    advice: { do: '在 {{node}} 上执行 CONFIG SET replica-priority 100。', loses: null },
  },
  oldInfo: {
    why: '该从节点已有 5 s 没有响应 INFO',
    advice: { do: '允许哨兵在 {{node}} 上执行 INFO。', loses: null },
  },
  longWithoutMaster: {
    why: '它此前与 {{master}} 断开的时间已超过 10 × down-after-milliseconds',
    advice: {
      do: `${RESTART_MASTER}也可以在 {{node}} 上执行 REPLICAOF NO ONE，以现有数据提升它。`,
      loses: definitions.promoteReplica,
    },
    beforehand: '让 {{node}} 重新连上 {{master}}。',
  },
  notKnown: {
    why: '哨兵还没有发现它，因为哨兵每 10 s 才向 {{master}} 查询一次从节点列表',
    advice: {
      do: `${RESTART_MASTER}也可以在 {{node}} 上执行 REPLICAOF NO ONE，手动提升它。`,
      loses: definitions.promoteReplica,
    },
    beforehand: '请等待哨兵发现该从节点。',
  },
};
