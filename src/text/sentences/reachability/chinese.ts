import { definitions, chinese as dangers } from '../../i18n/dangers/chinese.ts';
import type { Translated } from '../../i18n/Translated.ts';
import type { english } from './english.ts';

export const chinese: Translated<typeof english> = {
  infoSilentMaster: '这个从节点已有 {{seconds}} s 没有收到主节点 {{master}} 的任何数据。',
  infoSilentMaster_detail:
    '主节点默认每 10 s 发送一次 ping；在 repl-timeout 到期之前，连接仍显示为正常。',
  nodeCauses: '根据现有信息，以下原因都有可能：{{causes}}。',
  cause_stopped: '服务器已停止',
  cause_frozen: '服务器进程冻结',
  cause_machineDown: '所在机器宕机',
  cause_partition: '节点之间发生网络分区',
  cause_password: '密码被拒绝',
  cause_wrongAddress: '宣告的地址有误',
  cause_loopbackOnly: '服务器只监听回环地址',
  cause_ownAddress: '地址已过时',
  nodeAsk_fix:
    '在重启或提升任何节点之前，请先确认是哪种情况。使用原样的地址运行 {{asks}}；如果没有回复，按 Ctrl-C。然后把每条命令及其输出连同这段文本一起重新检查。',
  nodeAskWithLog_fix:
    '在重启或提升任何节点之前，请先确认是哪种情况。运行 {{asks}}；如果没有回复，按 Ctrl-C。然后把这条命令、它的输出以及从节点和主节点日志的末尾连同这段文本一起重新检查；密码错误或全量同步失败会记录在日志中。',
  nodeSeeFirst_fix: '原因和下一步见前面的检查结果。',
  nodeRunning_other: '{{nodes}} 正在运行，但被查询的节点无法连通。',
  nodeRunning_detail:
    '命令得到了回复。除非故障刚刚结束，否则节点之间存在网络分区或防火墙，或者宣告的地址有误。节点拒绝哨兵的密码时，哨兵也会把它标记为下线。',
  nodeRunning_fix: `请修复它们之间的网络；在集群中还包括总线端口（默认是客户端端口加 10 000）。如果集群节点的地址变了，请对每个节点发送 CLUSTER MEET。不要提升或重启节点，因为另一侧可能正在接受写入。${definitions.clusterMeet}`,
  nodeRunningSentinel_fix:
    '如果是主节点，请先确认它的 INFO 显示 role:master，因为它变成从节点时哨兵同样会把它标记为下线。请修复哨兵与 {{nodes}} 之间的网络。如果从哨兵所在的机器能够连接，请比较哨兵的密码与该节点要求的密码。不要提升或重启节点，因为另一侧可能正在接受写入。',
  nodePasswordOrNetwork_other: '{{nodes}} 正在运行，但哨兵无法登录或无法连通。',
  nodePasswordOrNetwork_detail:
    'PING 得到的回复是 NOAUTH，说明需要密码。哨兵对主节点及其所有从节点使用同一个 auth-pass，并把拒绝该密码的服务器标记为下线。',
  nodePasswordOrNetwork_fix:
    '在哨兵所在的机器上运行 {{login}}，并输入哨兵的 auth-pass；如果哨兵配置了 auth-user，请加上 --user。AUTH failed 表示密码不一致，连接失败则表示网络故障。不要提升或重启节点。然后把命令及其输出连同这段文本一起重新检查。',
  nodePassword_other: '{{nodes}} 正在运行，但拒绝了密码。',
  nodePassword_detail: '如果该命令使用的是哨兵的 auth-pass，这就是哨兵把服务器标记为下线的原因。',
  nodePassword_fix:
    '主节点及其所有从节点都必须接受哨兵的 auth-pass。如果只有 {{nodes}} 不同，请用 CONFIG SET 或 ACL SETUSER 更正它的 requirepass 或 ACL 用户，并同时修改配置文件。如果所有服务器都使用另一个密码，请在每个哨兵上用 SENTINEL SET 更正 auth-pass。客户端和 masterauth 必须使用相同的密码。',
  nodeWrongAddress_other: '主节点把 {{nodes}} 列为已连接的从节点，但该地址上没有服务器应答。',
  nodeWrongAddress_detail:
    '获取这份 INFO 时，从节点正在运行。主节点列出的是连接的源地址，NAT 或端口映射会改变它。防火墙或缺少路由也会得到同样的结果。',
  nodeWrongAddress_fix:
    '请把该地址与从节点实际接受连接的地址进行比较。如果不同，请在从节点上设置 replica-announce-ip 和 replica-announce-port，它们在从节点下次连接主节点时生效。如果相同，请检查它的 bind 地址、防火墙和路由。',
  nodeNeverReached_other: '{{nodes}} 上没有服务器应答，哨兵很可能从未通过该地址连通这个从节点。',
  nodeNeverReached_detail:
    '主节点报告该从节点已连接，而哨兵在 {{seconds}} s 后就把它标记为下线。要么从节点被列在错误的地址下（例如位于 NAT 之后），要么它恰好在那时发生故障。',
  nodeNeverReached_fix:
    '请先确认从节点是否在运行：运行 {{masterInfo}}；如果主节点已宕机，则到从节点的机器上查看。如果它在运行，请把它的 replica-announce-ip 和 replica-announce-port 设为哨兵能够连通的地址，这在它下次连接主节点时生效。如果它已停止，原因在它的日志中。然后把命令及其输出连同这段文本一起重新检查。',
  nodeOwnAddress: '{{nodes}} 是被查询的节点为自己列出的地址，但该地址上没有服务器应答。',
  nodeOwnAddress_detail:
    '该节点在输出这份列表时正在运行。除非它随后发生了故障，否则它列出的地址已过时，或者发送 PING 的机器没有到该地址的路由。客户端从这个节点得到的也是同一个地址。',
  nodeOwnAddress_fix: `请把该地址与节点的实际地址以及另一个节点上的 CLUSTER NODES 进行比较。如果地址已过时，请更正该节点的 cluster-announce-ip 和 cluster-announce-port，或者从另一个节点用它的实际地址发送 CLUSTER MEET。不要提升或重启节点。${definitions.clusterMeet}`,
  nodeUnlisted: '主节点没有列出地址为 {{address}} 的从节点。',
  nodeUnlisted_detail: '主节点列出了已连接的从节点，而它的地址处于失联状态，这可能是同一台服务器。',
  nodeUnlisted_fix:
    '请在该从节点上运行 INFO replication。如果复制连接正常，请更正它的 replica-announce-ip 和 replica-announce-port；否则请在其日志中查找原因。',
  nodeLoopbackOnly: '{{nodes}} 上没有进程在监听，而配置中的 bind 只包含回环地址。',
  nodeLoopbackOnly_detail:
    '使用这项配置的服务器即使在运行，也会像已停止的服务器那样拒绝来自其他机器的连接。',
  nodeLoopbackOnly_fix:
    '请在 {{nodes}} 所在的机器上用 redis-cli 发送 PING。如果它在那里有应答，不要提升从节点：请设置密码，并把这台机器的地址加入 bind。如果没有应答，说明它已停止，请去掉这些配置后重新检查这段文本。',
  nodeStopped_fix_otherMaster: `{{successor}} 上的服务器也以主节点身份应答。如果那是别的服务器，它可能已经接替了 {{masters}} 并拥有更新的写入，因此不要以主节点身份启动 {{masters}}，也不要再提升从节点。要保留它的数据，请把它选为哨兵要监控的主节点。${definitions.monitorAgain}`,
  nodeConflict: '有关 {{nodes}} 的信息相互矛盾。',
  nodeConflict_detail:
    '它的主节点把它列为已连接，哨兵也曾通过该地址连通它，但命令没有得到回复。这些输出可能来自不同的时间，也可能是该命令缺少路由。',
  nodeConflict_fix:
    '请再次运行 {{masterInfo}}，并从哨兵所在的机器发送 PING。然后只检查新的输出。在此之前不要提升或重启节点。',
  candidate_unreachable_fix:
    '哨兵不会提升它无法连通的从节点。请先处理有关 {{replicas}} 的检查结果，之后哨兵会自动重试故障转移。',
  candidate_priority_fix:
    '{{replicas}} 的 replica-priority 为 0，因此被排除。如果它有数据并且允许成为主节点，请用 CONFIG SET 调高这个值，之后哨兵会自动重试故障转移。',
  candidate_outdated_fix:
    '哨兵能够连通这些从节点，它们的优先级也都不是 0，因此很可能是复制连接断开太久，它们缺少最近的写入。请尽量用主节点的数据文件恢复主节点，并在从节点的日志中查找原因。',
  candidate_neverSynced_fix:
    '从节点 {{replicas}} 启动以来从未完成同步，因此不要提升它。请恢复主节点，并在从节点的日志中查找原因。',
  nodeStopped_other: '{{nodes}} 上没有进程在监听，服务器很可能已停止。',
  nodeStopped_detail:
    '连接被拒绝。bind 地址或端口不同，或者防火墙拒绝连接，也会得到同样的错误，因此请到机器上确认进程已退出。',
  nodeStopped_fix:
    '请在日志末尾查找原因，然后启动 {{nodes}}。如果服务器已被永久移除，则应让其他节点忘记它。',
  nodeStopped_fix_master: `如果 {{masters}} 设置了 appendonly yes 且文件还在，请启动 {{nodes}}。否则先不要启动它。${dangers.restartWithoutDataRisk}{{promotion}}`,
  nodeStopped_fix_alone:
    '现有信息中没有 {{masters}} 的正在运行且已同步的从节点。请先备份数据文件，再启动 {{nodes}}。没有 AOF 的主节点会恢复到最后一次快照或变为空，因此请先查看已停止的从节点是否有更新的文件。',
  promotion_noCandidate:
    '现有信息中没有可以提升的从节点，因此不要强制故障转移。如果还有从节点带着数据在运行，请先修复它，之后哨兵会提升它。在哨兵上运行 {{promote}} 可以列出从节点。如果没有从节点拥有数据，请先备份主节点的文件，再启动 {{masters}}。',
  nodeStopped_fix_unknownCluster:
    '从节点可能即将接替 {{masters}}，因此先不要启动它。运行 {{promote}}，然后把输出连同这段文本一起重新检查。',
  promotion_cluster: `先对保持同步的从节点运行 {{promote}}。等它成为主节点后，再启动 {{nodes}}。${definitions.forcedFailover}`,
  promotion_takeover:
    '先对保持同步的从节点运行 {{promote}}。等它们成为主节点后，再启动 {{nodes}}。',
  promotion_sentinel: `先在一个哨兵上运行 {{promote}}。等从节点成为主节点后，再启动 {{nodes}}。${definitions.sentinelFailover}`,
  promotion_emptyCandidate:
    '先不要强制故障转移，因为哨兵可能提升 {{successor}}，而它启动后还没有同步过，可能是空的。请在它上面执行 CONFIG SET replica-priority 0，等它同步后再恢复原值。然后运行 {{promote}}，并检查新的输出。',
  promotion_plain: `如果没有其他从节点已接替它或拥有更大的 slave_repl_offset，也没有哨兵监控主节点，请在这个从节点上运行 {{promote}}。然后在 {{masters}} 的配置中加入 replicaof {{successor}} 并启动它，再让客户端连接新的主节点。${definitions.promoteReplica}`,
  nodeSilent_other: '{{nodes}} 没有应答：除非机器已宕机或网络已断开，否则它已冻结或正忙。',
  nodeSilent_detail:
    '进程被暂停（SIGSTOP）、容器被暂停、内存交换和耗时很长的命令都会得到这个结果；代理后面的服务器宕机时也是如此。',
  nodeSilent_fix:
    '请登录该机器；登录失败时请查看它的控制台。如果 ps 显示状态为 T，请用 kill -CONT 恢复 {{nodes}} 的进程，或取消容器的暂停。否则请检查内存交换或耗时很长的命令。在从节点接替之前，不要终止没有 AOF 的主节点。',
  nodeUnreachable_other: 'PING 也无法连通 {{nodes}}，因此机器已宕机或网络已断开。',
  nodeUnreachable_detail: '服务器可能仍在网络分区的另一侧或在新的地址上为客户端提供服务。',
  nodeUnreachable_fix:
    '请查看机器的控制台。如果机器已关机，请为 {{nodes}} 所在的机器开机。如果机器在运行，请恢复它的网络连接。',
  nodeUnreachable_fix_master:
    '请查看机器的控制台。如果机器在运行，请恢复它的网络连接，不要提升从节点。如果机器已关机，请为 {{nodes}} 所在的机器开机；但除非 {{masters}} 有 AOF，否则在从节点接替之前不要让该服务器启动。',
  nodeUnreachable_fix_noCandidate:
    '请查看机器的控制台。如果机器在运行，请恢复它的网络连接。如果机器已关机，请为 {{nodes}} 所在的机器开机。现有信息中没有可以提升的从节点，因此在没有 AOF 的 {{masters}} 启动之前，请先修复一个拥有数据的从节点。',
  infoLostReplicas: '这个主节点没有已连接的从节点，但它曾经有过从节点，或者自己曾是从节点。',
  infoLostReplicas_detail: '它的复制积压缓冲区处于启用状态。',
  infoLostReplicas_fix: '如果它应该有从节点，请确认从节点正在运行，并查看其日志的末尾。',
  askLog_fix:
    '磁盘已满、权限错误和内存不足以 fork 都会得到这个结果。请把服务器日志的末尾连同这段文本一起重新检查，日志中写有原因。',
  surveyServer_fix:
    '运行 {{info}}；在集群中还要运行 {{list}}。如果这台服务器是从节点，也在它的主节点上运行 INFO。对被列为从节点、故障或已断开的每个节点，用 redis-cli 发送 PING。然后把每条命令、输出以及这台服务器和主节点日志的末尾连同这段文本一起重新检查。',
  surveyCluster_fix:
    '运行 {{list}}，并用 redis-cli 向每个带有 fail 或 fail? 标志的节点发送 PING。然后把每条命令、输出和服务器日志的末尾连同这段文本一起重新检查。',
  surveySentinel_fix:
    '在哨兵上运行 {{master}}、{{replicas}} 和 {{sentinels}}。用 redis-cli 向每个带有 s_down 标志的节点发送 PING，并在主节点上运行 INFO。然后把每条命令及其输出连同这段文本一起重新检查。',
  replyNoAnswer: '发往 {{address}} 的命令没有得到回复。',
  nodeStopped_fix_unknownRole:
    '请检查地址和端口，并在服务器日志的末尾查找原因。如果它不是带有从节点的主节点，请启动 {{nodes}}。',
  nodeStopped_fix_undecided:
    '其他主节点也无法连通，而且可能仍在运行。请先处理有关它们的检查结果；只要多数主节点能够投票，从节点就会自动接替 {{masters}}。',
  promotion_choose:
    '请先备份它的数据文件，再比较其他服务器的 INFO。如果已有服务器接替它，就把其余服务器都设为该服务器的从节点。如果没有，请提升保持同步且 slave_repl_offset 最大的从节点。从未同步过的从节点没有数据；如果只有这样的从节点，请用主节点自己的文件启动它。',
};
