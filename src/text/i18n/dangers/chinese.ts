import type { Translated } from '../Translated.ts';
import { STEP_COMMANDS } from '../../../model/protocol/DangerousStep.ts';
import type { RemovedSafeguard } from '../../../model/protocol/Diagnosis.ts';
import { definitionsOf } from './definitionsOf.ts';
import type { english } from './english.ts';

const {
  closeSlot,
  clusterMeet,
  dropOldKeys: drop,
  enableAof,
  finishMigration: finish,
  monitorAgain,
} = STEP_COMMANDS;

export const RETURNING_SERVERS =
  '每个可能恢复的服务器都必须是已连接的从节点，或已在配置中用 replicaof 指向该主节点，因为被遗忘的旧主节点恢复后会成为第二个主节点。';

const FIT_REPLICA =
  '该从节点必须拥有数据并能连通每个运行中的节点，而且不能已有其他从节点接替了主节点。';
const SENTINELS_AGREE =
  '如果有哨兵监控这些服务器，只有每个哨兵都把该服务器报告为主节点时才可继续。';
const FOLLOW_MASTER =
  '向其他每个运行中的服务器发送指向它的 REPLICAOF 和 CONFIG REWRITE；已停止的服务器要等配置文件中有了这行 replicaof 之后才可启动。';
const RETURN_AS_REPLICA =
  '已有另一个主节点时，只有所有运行中的节点都能互相连通，并且没有从节点或哨兵仍把该节点当作主节点，才可启动它。如果不是集群，请先在它的配置文件中加入指向那个主节点的 replicaof。';
const HEALTHY_CLUSTER = '每个节点都在运行且没有节点被标记为故障';

export const chinese: Translated<typeof english> = {
  takeoverRisk:
    '强制接管不需要投票，从节点尚未收到的写入会全部丢失，包括失联的主节点仍在接受的写入。',
  takeoverCondition: `只有主节点已停止且不会被重新启动时才可接管，并且只在数据最新的从节点上执行。${FIT_REPLICA}`,
  takeoverCheck:
    '请在主节点所在的机器上确认它的进程或容器已经结束，并且不会被进程管理器重新启动。向 CLUSTER NODES 中它的地址和端口发送 PING 必须被拒绝；INFO replication 会显示各从节点的偏移量。',

  forcedFailoverRisk: 'FORCE 不等待主节点，从节点尚未收到的写入会丢失。',
  forcedFailoverCondition: `只有主节点已宕机时才可强制故障转移，并且只在数据最新的从节点上执行。${FIT_REPLICA}`,

  clusterFailoverRisk: '手动故障转移会暂停主节点的写入，直到从节点追上。',
  clusterFailoverCondition: '只在已同步的从节点上发起。',

  sentinelFailoverRisk:
    'SENTINEL FAILOVER 不需要投票，由哨兵自行选择从节点，空的从节点也可能被选中。该从节点尚未收到的写入，以及旧主节点在被降级之前接受的写入都会丢失。',
  sentinelFailoverCondition:
    '只有主节点已宕机或不再收到写入，哨兵能连通每个运行中的服务器，并且每个运行中的从节点都拥有数据或 replica-priority 为 0 时，才可执行。',
  sentinelFailoverSteps:
    '回复 OK 之后，故障转移仍可能中止，因此在某个从节点的 INFO 显示 role:master 之前，请让已停止的主节点保持停止。',
  sentinelFailoverCheck:
    'SENTINEL REPLICAS 会列出各从节点及其优先级，各从节点上的 INFO keyspace 会显示它的键数。',

  promoteReplicaRisk: '手动提升会丢失从节点尚未收到的写入，也不会让旧主节点停止。',
  promoteReplicaCondition: `只提升数据最新的从节点，并且它必须拥有数据，其他服务器都已停止或可以连通，也没有其他主节点在运行。${SENTINELS_AGREE}`,
  promoteReplicaSteps: `提升之后请执行 CONFIG REWRITE。${FOLLOW_MASTER}`,

  replicateRisk: '服务器换了主节点后，会用该主节点的键替换自己的键。',
  replicateCondition: `请先确认该主节点拥有数据，且所有运行中的节点都能连通它，并备份它缺少的键。${SENTINELS_AGREE}`,
  replicateSteps: '在集群模式之外，之后请执行 CONFIG REWRITE，否则服务器重启后会恢复原来的角色。',

  monitorAgainRisk:
    'SENTINEL REMOVE 会丢弃该主节点的设置和配置纪元，因此仍保留旧记录的哨兵可能恢复旧记录，并清空所选主节点的键。只存在于其他服务器上的键会丢失。',
  monitorAgainCondition:
    '只有所选主节点拥有数据，并且每个哨兵都在运行且能连通每个运行中的服务器时，才可开始。请先记下 auth-pass 和各项超时等设置。',
  monitorAgainSteps: `首先在所有哨兵上执行 ${monitorAgain.remove}，之后才可进行其他步骤。如果所选服务器在此期间已被哨兵降级，请在拥有数据的服务器中重新选择。在所选服务器上执行 REPLICAOF NO ONE 和 CONFIG REWRITE。${FOLLOW_MASTER}最后在每个哨兵上执行 ${monitorAgain.monitor}，并用 SENTINEL SET 恢复各项设置。`,

  finishMigrationRisk:
    '不要对处于迁移状态的槽执行 redis-cli --cluster fix，因为它可能删除仍在源节点上的键。',
  finishMigrationCondition: `如果${HEALTHY_CLUSTER}，没有正在进行的重新分片，且目标节点上的键不是从旧数据文件加载的，请手动完成迁移。`,
  finishMigrationSteps: `如果 CLUSTER NODES 显示该槽已属于目标节点，请直接执行最后一步。如果源节点发生过故障转移，请用新主节点的 ID 向目标节点发送 ${finish.inform}。向目标节点发送 ${finish.importing}，向源节点发送 ${finish.migrating}。对源节点 INFO keyspace 中的每个数据库，在源节点上执行 ${finish.select}，并在同一连接上重复执行 ${finish.listKeys} 和 ${finish.migrate}（有密码时加上 AUTH 或 AUTH2），直到没有剩余的键。最后先向目标节点、再向源节点发送 ${finish.assign}。`,

  replaceKeysRisk: '如果两个主节点都有某个键，带 REPLACE 的 MIGRATE 会覆盖目标节点上的那一份。',
  replaceKeysCondition: '只有收到 BUSYKEY 错误，并且源节点上的值是最新的，才可加上它。',

  closeSlotRisk: 'STABLE 会把已迁走的键留在客户端找不到的地方。',
  closeSlotCondition: `只有${HEALTHY_CLUSTER}，redis-cli --cluster check 显示没有节点正在迁出该槽，并且对导入节点 INFO keyspace 中的每个数据库，在同一连接上执行 ${closeSlot.select} 后 ${closeSlot.count} 都返回 0 时，才可使用。`,

  dropOldKeysRisk:
    '不要执行 redis-cli --cluster fix，它可能让客户端读到旧键。如果旧键留在节点上，该槽会在节点每次重启时再次打开。',
  dropOldKeysCondition: '只有该槽的所有者拥有最新的键时才可删除旧键，并且要先备份数据文件。',
  dropOldKeysSteps: `在有旧键的节点上，对 INFO keyspace 中的每个数据库执行 ${drop.select}。在同一连接上用 ${drop.listKeys} 列出旧键，用 ${drop.asking} 和 ${drop.remove} 逐个删除，直到一个不剩。处理完所有数据库后，再执行 ${drop.close} 和 ${drop.save}。`,

  rebalanceRisk: '重新平衡在迁移大键时会阻塞两个主节点，被中断时会留下处于迁移状态的槽。',
  rebalanceCondition: `只有${HEALTHY_CLUSTER}，并且 redis-cli --cluster check 没有报告问题时才可开始。`,
  rebalanceVariants:
    '如果 Valkey 集群使用了 0 以外的数据库，请使用 valkey-cli，因为 Redis 的 redis-cli 只迁移数据库 0，其他键会丢失。',

  clusterMeetRisk: '与另一个集群的节点握手会合并两个集群，失去槽的主节点会丢弃自己的键。',
  clusterMeetCondition: `只有本集群的 CLUSTER NODES 列出了某节点的 ${clusterMeet.identify}，或该节点的 CLUSTER INFO 显示 cluster_slots_assigned:0 时，才可与它握手。`,

  clusterForgetRisk: 'CLUSTER FORGET 会让被遗忘节点的槽失去所有者。',
  clusterForgetCondition: '只遗忘永久下线且没有槽的节点，并在 60 s 内对每个节点执行。',

  enableAofRisk: '服务器以 appendonly yes 启动却没有 AOF 时，可能忽略快照并以空数据启动。',
  enableAofCondition: `请先在运行中的服务器上用 ${enableAof.enable} 写出第一个 AOF，然后才可修改其配置或重启。`,
  enableAofCheck: `${enableAof.check} 必须显示 aof_enabled:1、aof_rewrite_in_progress:0、aof_rewrite_scheduled:0 和 aof_last_bgrewrite_status:ok。`,
  enableAofVariants: `如果无法使用 CONFIG，请停止所有写入并改用 ${enableAof.rewrite}，此时 aof_enabled 仍为 0。要从备份恢复快照，请先以 appendonly no 启动服务器，再执行这些步骤。`,

  repairAofRisk:
    'redis-check-aof --fix 会丢弃损坏位置之后的所有写入，主节点随后会覆盖其从节点的数据。',
  repairAofCondition: `请先备份该文件。只有其他服务器都没有数据，或另一个节点是主节点且拥有数据时，才可修复。${RETURN_AS_REPLICA}`,
  repairAofSteps:
    '请把 manifest 文件作为该命令的参数；在 Valkey 9.1 上这样做会失败，请改用最后一个 incr.aof 文件。',

  shutdownNoSaveRisk:
    'SHUTDOWN NOSAVE 会丢失所有从节点都没有的写入；如果没有从节点，则丢失所有未落盘的写入。',
  shutdownNoSaveCondition: `只有每个运行中的从节点都已同步时才可使用，并且要先让从节点接替该节点，再重启它。${RETURN_AS_REPLICA}`,

  clusterFixRisk:
    'redis-cli --cluster fix 可能删除迁移中的槽的键，恢复旧值和已删除的键，还会在没有数据的情况下重新分配缺失主节点的槽。',
  clusterFixCondition:
    '只用它来分配没有所有者的槽，并且每个可能恢复的节点都必须正在运行且可以连通，以免有主节点带着这些槽的键回来。',
  clusterFixCheck: 'redis-cli --cluster check 的输出中，不能有仍有所有者却处于迁移状态的槽。',

  clusterResetRisk: 'CLUSTER RESET 会让节点忘记自己的槽和所有其他节点，还会清空从节点的数据。',
  clusterResetCondition: '只有在使用中的集群都不需要该节点的槽和数据时，才可重置它。',
  clusterResetSteps:
    '之后请在该节点上执行 SAVE；如果它有 AOF，还要执行 BGREWRITEAOF。否则它下次重启时会加载旧键，并认领这些键所在的槽。',
  clusterResetCheck: 'CLUSTER NODES 会显示它的角色和槽，DBSIZE 会显示它的键数。',

  sentinelResetRisk:
    'SENTINEL RESET 会让哨兵忘记从节点和其他哨兵，在通过主节点重新发现它们之前，该哨兵无法执行故障转移。',
  sentinelResetCondition: `只在主节点正常运行时重置，且各哨兵之间至少间隔 30 s。${RETURNING_SERVERS}`,
  sentinelResetCheck:
    '每次重置前，SENTINEL MASTER 显示的标志必须只有 master；主节点上的 INFO replication 会列出已连接的从节点。',

  flushRisk: 'FLUSHALL 和 FLUSHDB 会删除主节点及其所有从节点上的键。',
  flushCondition: '只有不再需要这些键，或已在数据目录之外备份时，才可清空。',
  flushCheck: 'INFO keyspace 会显示每个数据库的键数。',

  restartWithoutDataRisk: '主节点重启后如果只有旧数据或没有数据，会覆盖其从节点的数据。',
  restartWithoutDataCondition: `没有最新 AOF 或快照的节点，只有在另一个节点是主节点且拥有数据时才可重启。${RETURN_AS_REPLICA}`,
  restartWithoutDataCheck: '在那个节点上，INFO 必须显示 role:master 和预期的键数。',

  safeguardOffRisk: '关闭保护措施只会消除报错，不会消除原因，它原本防止的损害也可能随之发生。',
  safeguardOffCondition: '只有清楚保护措施为何生效，并且在原因修复前能接受这一风险时，才可关闭它。',
  safeguardOffCheck: 'INFO 会显示服务器的状态，CONFIG GET 会显示事后需要恢复的值。',
  unguarded_memory: '没有 {{name}} 的限制，内存占用可能一直增长，直到进程被操作系统终止。',
  unguarded_replication:
    '没有 {{name}} 的限制，主节点会接受没有任何从节点收到的写入，故障转移时这些写入会丢失。',
  unguarded_election: '没有 {{name}} 的限制，数据过旧的从节点也可能当选。',
  unguarded_persistence: '关闭 {{name}} 后，一旦宕机，未能保存的写入就会丢失。',
  unguarded_access: '这会取消一项访问限制（{{name}}）。',
  protectedModeOff:
    '只在可信网络中使用 protected-mode no，因为任何能连到该端口的客户端都会拥有完全访问权限。',
};

export const definitions = definitionsOf(chinese, '');

/** The definition of `safeguardOff`, with the risk of one safeguard. */
export function withoutSafeguard(name: string, protects: RemovedSafeguard['protects']): string {
  const risk = chinese[`unguarded_${protects}`].replace('{{name}}', name);
  return definitions.safeguardOff.replace(chinese.safeguardOffRisk, risk);
}
