/**
 * A short explanation of each Sentinel event. Event names use Redis's old term `slave` for replica.
 */
import type { LocalizedText } from '../../protocol/LocalizedText.ts';
import type { SentinelEvent } from '../../protocol/sentinel/events.table.ts';

export const EVENT_WORDS: Readonly<Record<SentinelEvent, LocalizedText>> = {
  '+monitor': {
    en: 'This Sentinel started monitoring a master.',
    zh: '该哨兵开始监控一个主节点。',
  },
  '-monitor': {
    en: 'This Sentinel stopped monitoring the master.',
    zh: '该哨兵停止监控这个主节点。',
  },
  '+set': { en: 'A setting of this Sentinel was changed.', zh: '该哨兵的配置被修改。' },
  '+slave': { en: 'A replica of the master was discovered.', zh: '发现主节点的一个副本。' },
  '+sentinel': {
    en: 'Another Sentinel that monitors the same master was discovered.',
    zh: '发现监控同一主节点的另一个哨兵。',
  },
  '+sentinel-address-switch': {
    en: 'Another Sentinel has a new address.',
    zh: '另一个哨兵更换了地址。',
  },
  '+sentinel-address-update': {
    en: 'The new address was recorded for all monitored masters.',
    zh: '已在所有被监控主节点的记录中更新该地址。',
  },
  '+sentinel-invalid-addr': {
    en: 'A different Sentinel now uses this address, so the old one is unreachable.',
    zh: '该地址已被另一个哨兵使用，原来的哨兵无法连通。',
  },
  '+reset-master': {
    en: 'The known replicas and Sentinels of this master were cleared and will be rediscovered.',
    zh: '已清除该主节点的副本和哨兵记录，之后会重新发现。',
  },
  '+reboot': { en: 'The server was restarted.', zh: '该服务器重启过。' },
  '+role-change': {
    en: 'The server now reports the role that this Sentinel expects.',
    zh: '服务器报告的角色与预期一致。',
  },
  '-role-change': {
    en: 'The server now reports a different role from the one that this Sentinel expects.',
    zh: '服务器报告的角色与预期不同。',
  },
  '+sdown': {
    en: 'Subjectively down: this Sentinel has not received a valid reply within the timeout.',
    zh: '主观下线：该哨兵太久没有收到有效响应。',
  },
  '-sdown': { en: 'The node is responding again.', zh: '该节点恢复响应。' },
  '+odown': {
    en: 'Objectively down: a quorum of Sentinels sees the master as down.',
    zh: '客观下线：判定主节点下线的哨兵达到法定人数。',
  },
  '-odown': {
    en: 'Too few Sentinels now see the master as down.',
    zh: '判定主节点下线的哨兵已不足法定人数。',
  },
  '+new-epoch': {
    en: 'A new epoch has begun. Each Sentinel has one vote per epoch.',
    zh: '进入新的纪元。每个哨兵在每个纪元只有一票。',
  },
  '+try-failover': {
    en: 'This Sentinel is attempting a failover and is asking for votes.',
    zh: '该哨兵尝试发起故障转移，正在请求投票。',
  },
  '+vote-for-leader': {
    en: 'This Sentinel cast its vote in this epoch for the Sentinel with this ID.',
    zh: '该哨兵把本纪元的选票投给了此 ID 的哨兵。',
  },
  '+elected-leader': {
    en: 'This Sentinel won the election and will run the failover.',
    zh: '该哨兵当选为领导者，将执行故障转移。',
  },
  '-failover-abort-not-elected': {
    en: 'This Sentinel did not get enough votes in time. It aborts and will retry later.',
    zh: '该哨兵未能及时获得足够票数，已中止故障转移，稍后重试。',
  },
  '+failover-state-select-slave': {
    en: 'The leader is selecting the best replica to promote.',
    zh: '领导者正在挑选最适合提升的副本。',
  },
  '-failover-abort-no-good-slave': {
    en: 'No replica is eligible for promotion. The leader aborts and will retry later.',
    zh: '没有符合提升条件的副本，领导者已中止故障转移，稍后重试。',
  },
  '+selected-slave': { en: 'This replica will be the new master.', zh: '这个副本将成为新主节点。' },
  '+failover-state-send-slaveof-noone': {
    en: 'The leader is about to promote the replica.',
    zh: '领导者即将提升该副本。',
  },
  '+failover-state-wait-promotion': {
    en: 'The leader is waiting for the replica’s INFO to report the master role.',
    zh: '领导者正在等待该副本的 INFO 显示它已是主节点。',
  },
  '-failover-abort-master-timeout': {
    en: 'Too little time is left for the master to hand over, so the leader aborts.',
    zh: '剩余时间不足以让主节点完成交接，领导者中止故障转移。',
  },
  '-failover-abort-slave-timeout': {
    en: 'The replica did not become a master in time, so the leader aborts.',
    zh: '副本没有及时成为主节点，领导者中止故障转移。',
  },
  '+promoted-slave': { en: 'The replica is a master now.', zh: '该副本已成为主节点。' },
  '+failover-state-reconf-slaves': {
    en: 'The leader now points the other replicas to the new master.',
    zh: '领导者开始让其余副本改为从新主节点复制。',
  },
  '+slave-reconf-sent': {
    en: 'This replica was told to replicate from the new master.',
    zh: '已通知该副本从新主节点复制。',
  },
  '+slave-reconf-inprog': {
    en: 'This replica is replicating from the new master but is not in sync yet.',
    zh: '该副本已改为从新主节点复制，尚未同步完成。',
  },
  '+slave-reconf-done': {
    en: 'This replica is in sync with the new master.',
    zh: '该副本已与新主节点同步。',
  },
  '-slave-reconf-sent-timeout': {
    en: 'The replica did not switch in time and will be reconfigured again.',
    zh: '副本没有及时切换，之后会再次重新配置。',
  },
  '+failover-end-for-timeout': {
    en: 'Some replicas took too long, so the failover ends without waiting for them.',
    zh: '部分副本切换太慢，故障转移不再等待，直接结束。',
  },
  '+slave-reconf-sent-be': {
    en: 'The replica was reconfigured once more, without waiting for the result.',
    zh: '已再次向该副本发送重新配置命令，不等待结果。',
  },
  '+failover-end': { en: 'The failover is complete.', zh: '故障转移完成。' },
  '+switch-master': {
    en: 'Clients are now directed to the new master. The event lists the name, old address and new address.',
    zh: '此后客户端会被引导到新的主节点。事件内容依次为主节点名称、旧地址和新地址。',
  },
  '+config-update-from': {
    en: 'A newer configuration was received from this Sentinel and adopted.',
    zh: '已收到并采用另一个哨兵发来的较新配置。',
  },
  '+convert-to-slave': {
    en: 'An old master came back and is being demoted to a replica.',
    zh: '旧主节点已恢复，哨兵正在把它降为副本。',
  },
  '+fix-slave-config': {
    en: 'A replica was replicating from the wrong master and is being reconfigured.',
    zh: '有副本连接了错误的主节点，哨兵正在重新配置它。',
  },
  '+tilt': {
    en: 'This Sentinel detected a clock jump or a stall, so it monitors but takes no action.',
    zh: '该哨兵检测到时钟跳变或进程卡顿，因此只监控，不采取行动。',
  },
  '-tilt': {
    en: 'This Sentinel left TILT mode and is operating normally again.',
    zh: '该哨兵已退出 TILT 模式，恢复正常工作。',
  },
};
