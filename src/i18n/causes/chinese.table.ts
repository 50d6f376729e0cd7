import type { Advice, CauseWords } from '../../protocol/causes/CauseRow.ts';
import type { CauseId } from '../../protocol/causes/causes.table.ts';
import type { AdvisedCause, ForeseeableCause } from './english.table.ts';

/** Whoever can be helped in one language can be in the other. */
type Words = Readonly<Record<CauseId, CauseWords>> &
  Readonly<Record<AdvisedCause, { readonly advice: Advice }>> &
  Readonly<Record<ForeseeableCause, { readonly beforehand: string }>>;

const BY_HAND: Advice = {
  do: '重新启动 {{node}}。在 {{sentinel}} 上执行 SENTINEL FAILOVER {{name}} 则无需任何节点同意。',
  loses: '但如果 {{master}} 仍在隔离的另一侧运行，它此后接受的写入会丢失。',
};

export const CHINESE_CAUSES: Words = {
  followsItself: {
    why: '它被设为复制自己',
    advice: { do: '在 {{node}} 上用 REPLICAOF 指定另一个主节点。', loses: null },
  },
  nobodyThere: {
    why: '它得到的地址上没有服务器',
    advice: { do: '检查主机和端口：在 {{node}} 上执行 REPLICAOF。', loses: null },
  },
  masterDown: { why: '它的主节点没有运行' },
  masterOutOfReach: { why: '两者之间的网络被切断' },
  masterSilent: { why: '它的主节点已暂停，无法应答' },
  masterBusy: { why: '它的主节点忙于执行一条命令，无法应答' },
  masterFull: {
    why: '{{master}} 的连接数已达到 maxclients',
    advice: { do: '在 {{master}} 上调大 maxclients，或关闭一些客户端。', loses: null },
  },
  turnedAway: {
    why: '{{master}} 处于保护模式，只接受本机连接',
    advice: {
      do: '为所有节点设置密码（requirepass 与 masterauth），或在 {{master}} 上将 protected-mode 设为 no。',
      loses: null,
    },
  },
  masterMisconfigured: {
    why: '{{master}} 上一次快照保存失败，连 PING 也拒绝（MISCONF）',
    advice: { do: '为 {{master}} 腾出磁盘空间，然后在其上执行 BGSAVE。', loses: null },
  },
  noMasterauth: {
    why: '{{master}} 要求密码，而 {{node}} 的 masterauth 为空（NOAUTH）',
    advice: {
      do: '在 {{node}} 上用 CONFIG SET 将 masterauth 设为 {{master}} 的 requirepass。',
      loses: null,
    },
  },
  wrongMasterauth: {
    why: '它的 masterauth 不是 {{master}} 的密码（WRONGPASS）',
    advice: {
      do: '在 {{node}} 上用 CONFIG SET 将 masterauth 设为 {{master}} 的 requirepass。',
      loses: null,
    },
  },
  needlessMasterauth: {
    why: '它给出了密码（masterauth），而 {{master}} 没有设置密码：连接因此失败',
    advice: {
      do: '为 {{master}} 设置同样的 requirepass，或清空 {{node}} 的 masterauth。',
      loses: null,
    },
  },
  noRightToSync: {
    why: '它在 {{master}} 上登录的用户无权进行复制（NOPERM）',
    advice: {
      do: '在 {{master}} 上用 ACL SETUSER 为 {{node}} 的 masteruser 授予 +psync +replconf +ping。',
      loses: null,
    },
  },
  masterLoading: { why: '{{master}} 仍在加载自己的数据' },
  masterOrphaned: { why: '{{master}} 自己也是副本，并且未与它的主节点同步' },
  sourceDiskFull: {
    why: '{{master}} 无法为它写出快照：磁盘已满',
    advice: {
      do: '为 {{master}} 腾出磁盘空间，或将其 repl-diskless-sync 设为 yes。',
      loses: null,
    },
  },
  targetDiskFull: {
    why: '它自己的磁盘已满，而快照要先写入磁盘',
    advice: { do: '为 {{node}} 腾出磁盘空间。', loses: null },
  },
  outputOverflow: {
    why: '它跟不上写入：{{master}} 因 client-output-buffer-limit 关闭了连接',
    advice: {
      do: '在 {{master}} 上调大副本的 client-output-buffer-limit：会占用更多内存。',
      loses: null,
    },
  },
  streamStalled: {
    why: '网络中断之后，{{master}} 再没有传来任何数据，而 TCP 要等很久才会重试',
    advice: {
      do: '一两分钟内它会自行继续。在 {{node}} 上执行 CLIENT KILL TYPE master 可让它立即重连。',
      loses: null,
    },
  },
  busy: { why: '它忙于执行 {{command}}，无法应答' },
  passwordWanted: { why: '它要求密码认证，而模拟客户端没有正确的密码' },
  filesGone: {
    why: '它启动时没有文件（nodes.conf）：不认识任何节点，也没有槽',
    advice: {
      do: '把 nodes.conf 放在比机器更长寿的磁盘上。否则，先让每个新节点加入，再更换下一个：CLUSTER MEET，然后 CLUSTER REPLICATE。',
      loses: null,
    },
  },
  ownersForgotten: {
    why: '它被要求忘记部分槽的负责节点（CLUSTER FORGET）',
    advice: {
      do: '60 秒后它会重新得知这些节点。在 {{node}} 上用 CLUSTER MEET 加其地址，可立即找回。',
      loses: null,
    },
  },
  slotsUncovered: {
    why: '并非每个槽都有在线的负责节点（cluster_state:fail）',
    advice: {
      do: '为每个槽指定负责节点，或将 cluster-require-full-coverage 设为 no，让其余节点继续服务。',
      loses: null,
    },
  },
  peersMoved: {
    why: '它仍按旧地址寻找其他主节点（cluster_state:fail）',
    advice: { do: '告诉它它们在哪里：在 {{node}} 上对每个新地址执行 CLUSTER MEET。', loses: null },
  },
  inMinority: { why: '它无法连通多数主节点（cluster_state:fail）' },
  outOfMemory: {
    why: '内存已满（maxmemory），且不允许淘汰任何键',
    advice: {
      do: '在 {{node}} 上调大 maxmemory。也可以换一种 maxmemory-policy 来腾出空间。',
      loses: '后者会删除键：新键需要多少就删多少。',
    },
  },
  misconfigured: {
    why: '上一次快照保存失败：它回答 MISCONF（stop-writes-on-bgsave-error）',
    advice: {
      do: '腾出磁盘空间后执行 BGSAVE。将 stop-writes-on-bgsave-error 设为 no 也能继续写入。',
      loses: '但此后一旦崩溃，上次成功快照之后的数据会全部丢失。',
    },
  },
  aofStuck: {
    why: '它的磁盘已满，执行过的写入无法写进 AOF 文件（MISCONF）',
    advice: { do: '在它的磁盘上腾出空间：之后它会自行继续。', loses: null },
  },
  writtenReplica: {
    why: '它现在是副本，只知道这个地址的客户端仍在向它写入（READONLY）',
    advice: {
      do: '把 {{master}} 的地址告诉客户端。向 Sentinel 询问的客户端会自己找到它。',
      loses: null,
    },
  },
  tooFewReplicas: {
    why: 'min-replicas-to-write 要求 {{need}} 个副本保持同步，现在只有 {{have}} 个',
    advice: {
      do: '恢复它的副本。将 min-replicas-to-write 设为 0，它可以独自继续写入。',
      loses: '但如果它此时死亡，独自接受的写入会全部丢失。',
    },
  },
  loading: { why: '它正在从磁盘加载数据' },
  clientsPaused: {
    why: '它的客户端被要求等待（CLIENT PAUSE）',
    advice: { do: '在 {{node}} 上执行 CLIENT UNPAUSE 即可继续。', loses: null },
  },
  masterNotFail: { why: '它自己还没有认定主节点 FAIL' },
  noReplicaFailover: {
    why: '它的 cluster-replica-no-failover 为 yes',
    advice: { do: '在 {{node}} 上用 CONFIG SET 改为 no。', loses: null },
  },
  masterWithoutSlots: { why: '它的主节点不负责任何槽，没有可接管的' },
  masterTakenForReplica: {
    why: '它还不知道 {{master}} 已成为主节点，因此看不到可接管的槽',
    advice: { do: '让 {{master}} 继续运行或重新启动：它会自己告知。', loses: null },
  },
  neverInSync: {
    why: '它启动后从未与 {{master}} 同步过，只有 {{keys}} 个键',
    advice: {
      do: '重新启动 {{master}}。不要将 cluster-replica-validity-factor 设为 0。',
      loses: '那样 {{node}} 会以现有数据当选，{{master}} 的其他键会全部丢失。',
    },
    beforehand: '先让 {{node}} 复制 {{master}}。',
  },
  dataTooOld: {
    why: '它上次收到 {{master}} 的消息是在 {{age}} 前，超出 cluster-replica-validity-factor 的限制',
    advice: {
      do: '重新启动 {{master}}。将 cluster-replica-validity-factor 设为 0，{{node}} 就能以现有数据参选。',
      loses: '但与 {{node}} 断开之后写入 {{master}} 的数据会丢失。',
    },
    beforehand: '让 {{node}} 重新连上 {{master}}。',
  },
  waitingDelay: { why: '选举延迟尚未结束' },
  waitingVotes: { why: '票数不足' },
  expired: { why: '本次尝试已超时；再过一倍的超时时间才会重试' },
  oldEpoch: { why: 'epoch 过旧' },
  alreadyVoted: { why: '它在该 epoch 已投过票' },
  candidateIsMaster: { why: '候选者是主节点' },
  masterUnknown: { why: '它不认识候选者的主节点' },
  masterIsUp: { why: '它认为该主节点仍然正常' },
  votedRecently: { why: '它在 2 × node-timeout 内已为该主节点投过票' },
  slotEpochNewer: { why: '某个槽已有更新的归属' },
  tooFewMasters: {
    why: '需要 {{need}} 个主节点达成一致并投票，即拥有槽的主节点的多数，目前只有 {{have}} 个',
    beforehand: '启动已下线的主节点，或让更多主节点拥有槽：至少需要三个。',
  },
  mastersApart: {
    why: '网络把 {{node}} 与其他主节点隔开：它只能联系到 {{have}} 个，需要 {{need}} 个投票',
    advice: { do: '修复网络。', loses: null },
  },
  noSentinel: {
    why: '没有 Sentinel 在运行，所以无人察觉',
    advice: { do: '重新启动 {{node}}。', loses: null },
  },
  noAuthPass: {
    why: '{{sentinel}} 没有各节点的密码（NOAUTH），因此认为它们全部下线',
    advice: {
      do: '在每个 Sentinel 上用 SENTINEL SET {{name}} auth-pass 设为 {{master}} 的 requirepass。',
      loses: null,
    },
  },
  inTilt: { why: '{{sentinel}} 的时钟跳变或停顿过：30 秒内它不做任何判断（TILT）' },
  tooFewAgree: {
    why: '需要 {{need}} 个 Sentinel 一致认为它已下线（quorum），目前只有 {{have}} 个能做到',
    advice: BY_HAND,
    beforehand:
      '再启动一个 Sentinel，或在每个 Sentinel 上执行 SENTINEL SET {{name}} quorum {{have}}。',
  },
  tooFewVote: {
    why: '需要 {{need}} 个 Sentinel 投票，即全部已知 Sentinel 的多数，目前只有 {{have}} 个能投票',
    advice: BY_HAND,
    beforehand: '再启动一个 Sentinel。若有一个永久离开，在其余每个上执行 SENTINEL RESET {{name}}。',
  },
  sentinelsApart: {
    why: '网络把 Sentinel 彼此隔开：{{sentinel}} 只能联系到 {{have}} 个，需要 {{need}} 个',
    advice: { do: '修复网络。', loses: null },
  },
  sentinelsStrange: {
    why: 'Sentinel 彼此不认识：它们通过 {{master}} 及其告知的副本相识',
    advice: {
      do: '重新启动 {{master}}。它下线时切勿执行 SENTINEL RESET。',
      loses: null,
    },
  },
  noReplica: {
    why: '它没有副本',
    advice: { do: '重新启动 {{master}}。', loses: null },
    beforehand: '重新启动它的副本，或添加一台服务器作为副本。',
  },
  noGoodReplica: { why: '它的副本都不能被提升' },
  orderRefused: {
    why: '{{node}} 已被选中，但没有执行 SLAVEOF NO ONE',
    advice: {
      do: '让 {{sentinel}} 能够下达该命令：检查 rename-command 以及它所用用户的权限。',
      loses: null,
    },
  },
  chosenGone: {
    why: '{{node}} 已被选中，但不再应答',
    advice: { do: '恢复 {{node}}。', loses: null },
  },
  emptyReplica: {
    why: 'Sentinel 会选中 {{node}}，而它启动后从未得到拷贝，只有 {{keys}} 个键',
    advice: {
      do: '重新启动 {{master}}，它的文件还在。不要执行 SENTINEL FAILOVER。',
      loses: '那会让 {{node}} 就这样成为主节点，其他键会全部丢失。',
    },
  },
  waitingRetry: {
    why: '尝试过或投票给他人的 Sentinel 要等 2 × failover-timeout 才会再试',
    advice: {
      do: '在 {{sentinel}} 上执行 SENTINEL FAILOVER {{name}} 无需等待，也无需任何节点同意。',
      loses: BY_HAND.loses,
    },
  },
  hastySentinels: {
    why: 'Sentinel 在 {{age}} 后就判定主节点下线，而连上新主节点可能需要更久：它们每秒只尝试一次',
    advice: {
      do: '在每个 Sentinel 上执行 SENTINEL SET {{name}} down-after-milliseconds，设为 1000 或更大。',
      loses: null,
    },
  },
  timeoutTooShort: {
    why: '一次响应需要 {{have}} ms，而等到 cluster-node-timeout（{{need}} ms）的一半就会被放弃',
    advice: {
      do: '调大它：在每个节点上执行 CONFIG SET cluster-node-timeout {{enough}}。',
      loses: null,
    },
  },
  downAfterTooShort: {
    why: '一次响应需要 {{have}} ms，而等到 down-after-milliseconds（{{need}} ms）的一半就会被放弃',
    advice: {
      do: '调大它：在每个 Sentinel 上执行 SENTINEL SET {{name}} down-after-milliseconds {{enough}}。',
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
    why: '它被告知键在别处（MOVED），却没有跟过去',
    advice: {
      do: '在该程序中使用支持 Redis Cluster 的客户端。redis-cli 加上 -c 就会跟随。',
      loses: null,
    },
  },
  writingReplica: {
    why: '它在向副本写入（READONLY）',
    advice: {
      do: '让该程序询问主节点在哪里，而不是记住一个地址：支持 Redis Cluster 或 Sentinel 的客户端会这样做。',
      loses: null,
    },
  },
  notLoggedIn: {
    why: '它没有给出密码（NOAUTH）',
    advice: { do: '把密码告诉该程序：AUTH，或 redis-cli -a。', loses: null },
  },
  withoutRights: {
    why: '它的用户无权执行所请求的操作（NOPERM）',
    advice: {
      do: '在每个节点上用 ACL SETUSER 授予该用户权限，或让程序以其他用户登录。',
      loses: null,
    },
  },
  acrossSlots: {
    why: '它的一条命令涉及多个槽的键（CROSSSLOT）',
    advice: {
      do: '让属于一起的键在花括号中有相同的部分，例如 {user7}:name 和 {user7}:mail。',
      loses: null,
    },
  },
  unheeded: {
    why: '它得到 {{error}} 的回答，却不理会，照样继续请求',
    advice: {
      do: '让该程序在每次这样的回答之后多等一会儿，并在它们一直不停时通知有关人员。',
      loses: null,
    },
  },
  down: { why: '它自己也已下线', advice: { do: '恢复 {{node}}。', loses: null } },
  disconnected: { why: '与它的连接刚刚断开' },
  silent: { why: '它已有 5 秒没有应答' },
  priorityZero: {
    why: '它的 replica-priority 为 0，即永不提升',
    advice: { do: '在 {{node}} 上执行 CONFIG SET replica-priority 100。', loses: null },
  },
  oldInfo: {
    why: '它已有 5 秒没有回答 INFO',
    advice: { do: '让 Sentinel 能够在 {{node}} 上调用 INFO。', loses: null },
  },
  longWithoutMaster: {
    why: '它早已与 {{master}} 断开，超过 10 × down-after-milliseconds',
    advice: {
      do: '重新启动 {{master}}。在 {{node}} 上执行 REPLICAOF NO ONE 会以现有数据提升它。',
      loses: '但与 {{node}} 断开之后写入 {{master}} 的数据会丢失。',
    },
    beforehand: '让 {{node}} 重新连上 {{master}}。',
  },
  notKnown: {
    why: 'Sentinel 还不知道它：它们每 10 秒向 {{master}} 询问一次有哪些副本',
    advice: {
      do: '重新启动 {{master}}。在 {{node}} 上执行 REPLICAOF NO ONE 可以手动提升它。',
      loses: '但 {{master}} 尚未复制给 {{node}} 的数据会丢失。',
    },
    beforehand: '等到它们询问过为止。',
  },
};
