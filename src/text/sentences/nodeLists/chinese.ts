import { definitions, chinese as dangers } from '../../i18n/dangers/chinese.ts';
import type { Translated } from '../../i18n/Translated.ts';
import type { english } from './english.ts';

const ASK_AGAIN =
  '这些列表可能取自不同的时刻。请在没有故障转移或重新分片时，于几秒内在每个节点上执行 CLUSTER NODES，并一起检查这些输出。';
const BACK_UP =
  '在恢复节点间的连接、修改哈希槽或角色之前，请备份每个相关主节点的键，因为失去某个槽的主节点会删除它在该槽中的键。';
const CHECK_BUS = `如果差异持续存在，请在各列表中查找连接状态 disconnected，它表示总线端口无法连通。${BACK_UP}`;
const FIND_KEYS = `如果差异持续存在，请在每个主节点上用 CLUSTER COUNTKEYSINSLOT {{slot}} 查明键的位置，其余的槽同理。${BACK_UP}不要运行 --cluster fix。${dangers.clusterFixRisk}`;
const ANNOUNCE_NODES =
  '这些节点必须宣告真实地址。先确认每个节点的客户端端口和总线端口都接受来自其他机器的连接，bind 和 protected-mode 可能会阻止这类连接。然后用 CONFIG SET 把 cluster-announce-ip 设为该地址，并用 CONFIG REWRITE 保存。';
const ANNOUNCE_SERVERS = `每个节点都必须宣告一个能接受连接的真实地址。请在每台服务器上设置 replica-announce-ip，在每个哨兵上设置 sentinel announce-ip，并在 replicaof 中使用主节点的真实地址。哨兵在重置之前会保留从节点的旧条目。${definitions.sentinelReset}如果主节点本身使用回环地址，请以它的真实地址重新监控它。${definitions.monitorAgain}`;

export const chinese: Translated<typeof english> = {
  infoOpenSlot: '哈希槽 {{slot}} 从 {{from}} 到 {{to}} 的迁移尚未完成。',
  infoOpenSlot_detail: '该槽的键可能分布在两个主节点上；其中一个宕机时，部分键可能无法访问。',
  infoOpenSlot_fix: `源节点是 {{from}}，目标节点是 {{to}}。${definitions.finishMigration}`,
  infoOpenSlot_importing: '哈希槽 {{slot}} 未关闭：{{to}} 正在导入它，但没有节点报告正在迁出它。',
  infoOpenSlot_detail_importing:
    '节点重启时如果加载了属于其他主节点的槽的旧键，就会设置该标记，并在日志中写入“I have keys for slot”。迁移中断也可能留下同样的标记。',
  infoOpenSlot_fix_importing: `请查看 {{to}} 的日志和 {{from}} 上的 CLUSTER NODES，并用 CLUSTER GETKEYSINSLOT 逐个数据库比较两个节点上该槽的键。中断的迁移在 {{to}} 上留下的是最新的键，数据文件留下的则是旧键。${definitions.finishMigration}${definitions.dropOldKeys}`,
  unknownNodeLine: '第 {{line}} 行被截断或不是有效的 CLUSTER NODES 输出，因此该行的节点被忽略。',
  unknownNodeLine_detail: '列表不完整，因此没有测试任何故障。',
  unknownNodeLine_fix: '请提供 CLUSTER NODES 的完整输出。',
  unknownOpenSlots: '第 {{line}} 行在未关闭的槽的列表中被截断，因此其中一部分未知。',
  unknownOpenSlots_fix: '请提供该节点的完整一行，其中会显示它未完成的迁移。',
  infoNoSlots: '被查询的节点知道其他节点，但没有任何槽被分配给它们。',
  infoNoSlots_detail: '节点已经互相握手，但集群的创建尚未完成。',
  infoNoSlots_fix: `请先确认各节点能够连通彼此的总线端口。如果从未有节点拥有过槽，请在每个节点上运行 CLUSTER RESET，再运行 redis-cli --cluster create。${definitions.clusterReset}`,
  infoNoSlots_alone: '被查询的节点只知道它自己，也没有任何槽，因此它还没有加入集群。',
  infoNoSlots_detail_alone:
    '要么集群从未创建，要么这个节点是新节点或丢失了 nodes.conf。仅设置 cluster-enabled yes 不会创建集群。',
  infoNoSlots_fix_alone:
    '请在其他节点上运行 CLUSTER INFO。如果所有节点都是新的空节点，请用 redis-cli --cluster create 创建集群。如果它们已经组成集群，请用 redis-cli --cluster add-node 加入这个节点；如果它丢失了 nodes.conf，则恢复该文件。',
  infoMinorityView: '被查询的节点无法连通多数主节点，因此它的节点列表无法说明哪些节点已经停止。',
  infoMinorityView_detail:
    'fail? 标记只是该节点自己的怀疑。被怀疑的主节点可能仍在网络分区的另一侧为客户端提供服务。',
  infoMinorityView_isolated:
    '被查询的节点无法连通任何其他节点，它很可能被网络隔离，或仍在使用旧地址。',
  infoMinorityView_detail_isolated:
    'fail? 标记只是该节点自己的怀疑。其他节点可能仍在为客户端提供服务。',
  infoMasterFailing_suspected: '被查询的节点怀疑主节点 {{address}} 已下线（fail?）。',
  infoMasterFailing_detail_suspected: '多数主节点尚未确认，因此该主节点可能仍在运行。',
  infoNodeFailing_suspected: '被查询的节点怀疑节点 {{address}} 已下线（fail?）。',
  infoNodeFailing_detail_suspected: '它没有持有哈希槽，也可能仍在运行。',
  infoMasterFailing: '主节点 {{address}} 已被标记为故障。',
  infoMasterFailing_detail: '它仍然持有哈希槽，说明还没有从节点接替它。',
  infoNodeFailing: '节点 {{address}} 已被标记为故障。',
  infoNodeFailing_detail: '它没有持有哈希槽。',
  infoUnknownMaster: '{{address}} 是从节点，但节点列表中没有它的主节点。',
  infoUnknownMaster_detail:
    '列表可能不完整，也可能该节点几秒前才成为从节点。它按没有哈希槽的主节点模拟，因此它所在的分片少一个从节点。',
  infoUnknownMaster_fix: '请同时提供 {{address}} 上 CLUSTER NODES 的输出。',
  infoNoAddress: '集群没有节点 {{id}} 的地址（noaddr）。',
  infoNoAddress_detail:
    '通常是因为该地址上现在是另一个 ID 的节点，例如节点在丢失 nodes.conf 后重启。',
  infoNoAddress_fix: `如果该节点持有哈希槽，请先提升它的从节点，因为重新分配给其他主节点的槽是空的。然后在其他所有节点上执行 CLUSTER FORGET {{id}}。${definitions.clusterForget}`,
  infoOpenSlot_unconfirmed:
    '哈希槽 {{slot}} 未关闭：{{to}} 正在导入它，而输入没有说明 {{from}} 是否正在迁出。',
  infoOpenSlot_detail_unconfirmed:
    '中断的迁移会留下这个标记；节点带着属于其他主节点的槽的旧键重启时也会如此。',
  infoOpenSlot_fix_unconfirmed: `先不要运行 --cluster fix。${dangers.clusterFixRisk}运行 {{list}}，然后把输出和 {{to}} 启动以来的日志连同这段文本一起重新检查。`,
  infoOpenSlot_oldKeys: '哈希槽 {{slot}} 未关闭，因为 {{to}} 重启时加载了该槽的旧键。',
  infoOpenSlot_detail_oldKeys: '没有节点报告正在迁出它，客户端使用的是 {{from}} 上的当前键。',
  infoOpenSlot_fix_oldKeys: `旧键在 {{to}} 上。${definitions.dropOldKeys}`,
  unknownSlotOwner_other:
    '各节点列表对哈希槽 {{slots}} 的归属不一致：{{first}} 中是 {{owner}}，而 {{second}} 中是 {{rival}}。',
  unknownSlotOwner_detail: '如果这些列表取自同一时刻，访问相同键的客户端会被指向不同的主节点。',
  unknownSlotOwner_fix: `${ASK_AGAIN}${FIND_KEYS}`,
  unknownSlotOwner_none_other:
    '各节点列表对哈希槽 {{slots}} 的归属不一致：{{first}} 中是 {{owner}}，而 {{second}} 中未分配。',
  unknownSlotOwner_detail_none:
    '节点不知道某个槽的归属时会拒绝该槽的键，默认还会拒绝其他所有键（CLUSTERDOWN）。',
  unknownSlotOwner_fix_none: `${ASK_AGAIN}${FIND_KEYS}`,
  infoSlotConflict_fix: `两个主节点都以相同的配置纪元声称自己拥有该槽。${FIND_KEYS}`,
  unknownNodeRole:
    '各节点列表对 {{address}} 的主节点说法不一致：{{first}} 中是 {{master}}，而 {{second}} 中是 {{rival}}。',
  unknownNodeRole_fix: `${ASK_AGAIN}${CHECK_BUS}`,
  unknownNodeRole_master:
    '各节点列表对 {{address}} 的角色说法不一致：{{first}} 中它是 {{master}} 的从节点，而 {{second}} 中它是主节点。',
  unknownNodeRole_fix_master: `${ASK_AGAIN}${CHECK_BUS}`,
  unknownMembers:
    '各节点列表中的集群成员不一致。以下节点在 {{first}} 中，但不在 {{second}} 中：{{nodes}}。',
  unknownMembers_detail: '可能是节点当时正在加入，可能只有部分节点移除了它，也可能是列表不完整。',
  unknownMembers_fix: `${ASK_AGAIN}${CHECK_BUS}`,
  infoOlderList_fix: `更大的配置纪元或节点自己的那一行表明了哪份列表已经过时，模拟不采用那份列表。如果它取自较早的时刻，则无需处理；否则请在相同的节点上重新执行 CLUSTER NODES。${CHECK_BUS}`,
  assumeOneList:
    '各节点列表不一致，且无法判断哪份正确，因此模拟中的哈希槽、角色或节点可能与实际集群不同。',
  assumeLatestList: '同一节点有多份列表时，只使用配置纪元最大的那份；纪元相同时使用最后一份。',
  infoLoopback:
    '节点列表在可路由地址之外还有回环地址：{{nodes}}。其他机器上的客户端和节点会被指向它们自己的回环地址，而非这些节点。',
  infoLoopback_fix: ANNOUNCE_NODES,
  unknownLoopback:
    '节点列表在可路由地址之外还有回环地址：{{nodes}}。列表没有说明其他机器上的客户端和节点是否会得到这些地址。',
  unknownLoopback_detail:
    '如果只有节点自己列出该地址，或者客户端使用主机名且每个节点都能连上它，这样的地址就没有危害。',
  unknownLoopback_fix: `在另一台机器的节点上执行 CLUSTER NODES 和 CLUSTER SLOTS，只有它们也显示回环地址时才继续。${ANNOUNCE_NODES}`,
  replyLoopback:
    '哨兵在可路由地址之外还记录了回环地址：{{nodes}}。其他机器上的客户端和节点会被指向它们自己的回环地址，而非这些节点。',
  replyLoopback_fix: ANNOUNCE_SERVERS,
  unknownLoopbackPeer:
    '部分节点以回环地址列出，其余节点则是可路由地址。输入没有说明哨兵是否会把这些地址提供给其他机器：{{nodes}}。',
  unknownLoopbackPeer_detail:
    '哨兵从主节点的 INFO 中获知从节点的地址，其他机器上的客户端和节点因此会被指向它们自己的回环地址。不使用哨兵时，这样的地址没有危害。',
  unknownLoopbackPeer_fix:
    '如果有哨兵监控这些服务器，请提供每个哨兵对 SENTINEL MASTERS 和 SENTINEL REPLICAS 的回复。此时从节点必须用 replica-announce-ip 宣告可路由的地址。',
  assumeUnknownMachines:
    '输入没有说明 {{names}} 在哪里运行，因此模拟把它们各自与其他所有节点分开放置。真实机器发生故障时，停止的节点可能更多。',
};
