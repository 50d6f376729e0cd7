import type { Translated } from '../../../../text/i18n/Translated.ts';
import type { english } from './english.ts';

export const chinese: Translated<typeof english> = {
  part: '第 {{part}} 部分，共 {{parts}} 部分',
  waiting: '等待中…',
  repliedOk: '已回复 OK',
  replied: '已回复',
  unprepared:
    '当前部署不满足这一部分的条件：节点都在运行、网络正常，并且复制链路延迟合适。重试会重新开始这一部分。',
  syncing: '课程正在准备部署。等所有从节点完成同步、可以被提升后继续。',
  isolate: '没有宕机也会丢失写入吗？把 {{master}} 与其他节点隔离，客户端仍然可以访问它。',
  send_crash:
    '发送一次写入，看看它去了哪里。也可以在命令输入框中填写自己的键和值。复制链路延迟现在是 {{delay}}。',
  send_wait:
    'WAIT 会告诉你有几个从节点收到了写入。在这一部分，{{lacking}} 是 {{master}} 最慢的从节点。先发送一次写入。',
  send_partition: '网络分区隔开了 {{master}} 和它的从节点。它还会接受你的写入吗？',
  sent: '命令已发出。目前还没有收到回复。',
  rejected: '命令失败了。{{reply}}',
  notWrite: '这条命令没有修改任何数据。请发送一次写入，例如带键和值的 SET。',
  unreplicated:
    '{{node}} {{replied}}，但你的写入还没有到达从节点。Redis 不等从节点确认就回复。复制链路延迟是 {{delay}}。如果现在宕机，你的写入能保住吗？',
  arrived:
    '你的写入已到达 {{holders}}。现在即使 {{node}} 宕机，只要被提升的从节点有这次写入，它就能保留下来。',
  noReplica: '你的写入所在的分片没有运行中的从节点。故障转移需要一个可以提升的从节点。',
  cutOff:
    '{{node}} {{replied}}，但它连不上自己的从节点。在从节点看来，网络分区和主节点故障没有区别。',
  askWait:
    '{{node}} {{replied}}，但还没有从节点收到你的写入。WAIT 1 100 最多等待 100 ms，等一个从节点确认。',
  blocked: 'WAIT 正在阻塞你的连接。足够多的从节点确认写入或者超时之后，它才会返回。',
  timedOut:
    'WAIT 返回 0，说明当时没有从节点确认你的写入。超时不会撤销写入：它仍在 {{node}} 上。再多等一会儿。',
  confirmed:
    'WAIT 返回 {{reply}}，你的写入已在 {{holders}} 上。WAIT 只保证有这么多从节点收到了写入。{{lacking}} 还没有收到。',
  confirmedByAll:
    'WAIT 返回 {{reply}}，现在所有运行中的从节点都有你的写入。在此之前，没有这次写入的从节点也可能被提升。',
  unconfirmed:
    'WAIT 返回 {{reply}}，但持有你的写入且仍在运行的从节点少于这个数。WAIT 只针对本连接的写入，而且从节点之后也可能发生故障。',
  failover: '主节点已停止服务。{{where}}其他节点要先检测到故障，才会提升从节点。',
  noFailover: '主节点已停止服务。{{where}}普通主从复制没有自动故障转移，必须由运维人员提升从节点。',
  onReplicas: '你的写入在 {{holders}} 上。',
  onNoReplica: '运行中的从节点都没有你的写入。',
  replaced:
    '{{master}} 已取代 {{node}}，但 {{node}} 还不知道。{{master}} 上没有你的写入。{{oldMaster}}',
  stillAccepts: '{{node}} 仍在接受写入（脑裂）。',
  nowRejects: '{{node}} 在发现网络分区之前一直在接受写入。',
  twoMasters:
    '{{node}} 和 {{master}} 都是主节点。Redis 无法合并两者的数据，而 {{master}} 上没有你的写入。',
  rejoining:
    '{{node}} 仍有你的写入，但主节点是 {{master}}。{{node}} 作为从节点重新加入时，全量同步会替换它的数据。',
  atRisk: '分片的主节点 {{master}} 上没有你的写入。它仍存在于其他节点或文件中。',
  survived: '你的写入保留了下来。{{master}} 已取代 {{node}}，并且有这次写入。',
  read: '{{master}} 现在是主节点，但它没有你的写入。请读取这个键来确认。',
  returned: '{{command}} 返回了 {{reply}}。',
  lost: '虽然 {{node}} {{replied}}，你的写入还是丢失了。{{returned}}主节点是 {{master}}，已经没有节点持有这次写入。',
  lostAfterWait:
    '即使用了 WAIT，你的写入还是丢失了。{{returned}}WAIT 能降低丢失的概率，但没有确认写入的从节点仍可能被提升。',
  lostInPartition:
    '{{node}} 已作为从节点重新加入，你的写入丢失了。{{returned}}主节点被隔离后，仍会继续接受一段时间的写入。',
  rewound: '你已回退到课程开始之前。可以回到课程，也可以从这里重试。',
  otherWrite: '图中正在跟踪其他客户端的写入。回到课程即可继续。',
  stuck: '这一步耗时超出了课程的预期。可以重试，或者退出课程，查看部署在等待什么。',
  move_send: '发送 {{command}}',
  move_draft: '发送你的命令',
  move_kill: '立即终止 {{node}}',
  move_isolate: '隔离 {{node}}',
  move_promote: '提升 {{node}}',
  move_demote: '把 {{node}} 设为从节点',
  move_wait: 'WAIT 有用吗？',
  move_partition: '试试网络分区',
  move_retry: '重试',
  move_reopen: '在新的模拟中开始',
  move_heal: '恢复网络',
  move_arrive: '等它到达',
  move_continue: '继续',
  move_return: '回到课程',
  move_share: '分享',
  move_finish: '结束课程',
  does_demote: '丢弃只有它才有的写入',
  does_branch: '从健康状态重新开始',
  replay: '回放一次丢失的写入：第 {{part}} 步，共 {{parts}} 步',
  aWrite: '一次写入',
  stop_before: '这次写入尚未被确认。',
  stop_acked: '{{node}} 确认了 {{command}}。',
  stop_waiting: '{{node}} 确认写入后已过去 {{time}}。',
  stop_replaced: '{{winner}} 已被提升，取代了 {{node}}。',
  stop_died: '{{node}} 在确认写入 {{time}} 后停止运行。',
  stop_demoted: '{{node}} 已成为从节点。',
  stop_promoted: '{{node}} 已成为主节点。',
  stop_lost: '虽然 {{node}} 已确认，这次写入还是丢失了。',
  heldBy: '内存中有这次写入的只有 {{holders}}。',
  heldByNone: '没有节点的内存中有这次写入。',
  lackedBy: '它还没有到达 {{lacking}}。',
  partitioned: '网络分区隔开了 {{node}} 和其他节点。',
  next: '下一步',
  back: '回到模拟',
  chart: '查看图表',
};
