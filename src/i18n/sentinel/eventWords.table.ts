/**
 * The meaning of each event of a Sentinel, in a few words. Redis's old word `slave` stands for replica in their names.
 */
import type { SentinelEvent } from '../../protocol/sentinel/events.table.ts';

export interface EventWords {
  readonly en: string;
  readonly zh: string;
}

export const EVENT_WORDS: Readonly<Record<SentinelEvent, EventWords>> = {
  '+monitor': { en: 'It begins to watch a master.', zh: '开始监视一个主节点。' },
  '-monitor': { en: 'It watches this master no more.', zh: '不再监视这个主节点。' },
  '+set': { en: 'Somebody changed its settings.', zh: '有人修改了它的设置。' },
  '+slave': { en: 'It found a replica of the master.', zh: '发现主节点的一个副本。' },
  '+sentinel': {
    en: 'It found another Sentinel of the same master.',
    zh: '发现监视同一主节点的另一个 Sentinel。',
  },
  '+sentinel-address-switch': {
    en: 'Another Sentinel has a new address.',
    zh: '另一个 Sentinel 换了地址。',
  },
  '+sentinel-address-update': {
    en: 'The new address is noted for all masters it watches.',
    zh: '新地址已记入它监视的所有主节点。',
  },
  '+sentinel-invalid-addr': {
    en: 'Another Sentinel now stands at this address: the old one is out of reach.',
    zh: '这个地址现在属于另一个 Sentinel：原来的已无法到达。',
  },
  '+reset-master': {
    en: 'It forgets replicas and Sentinels of this master and looks for them anew.',
    zh: '忘掉该主节点的副本和 Sentinel，重新发现。',
  },
  '+reboot': { en: 'The server was restarted.', zh: '该服务器重启过。' },
  '+role-change': {
    en: 'The server says it has the role that this Sentinel expects.',
    zh: '服务器报告的角色与预期一致。',
  },
  '-role-change': {
    en: 'The server says it has another role than this Sentinel expects.',
    zh: '服务器报告的角色与预期不同。',
  },
  '+sdown': {
    en: 'Down to this Sentinel alone: no valid answer for too long.',
    zh: '主观下线：太久没有有效应答，仅是它自己的看法。',
  },
  '-sdown': { en: 'It answers again.', zh: '又有应答了。' },
  '+odown': {
    en: 'As many Sentinels as the quorum find the master down.',
    zh: '客观下线：认为主节点下线的 Sentinel 达到 quorum。',
  },
  '-odown': {
    en: 'Too few Sentinels find the master down now.',
    zh: '认为主节点下线的 Sentinel 已不足。',
  },
  '+new-epoch': {
    en: 'A new election number: each Sentinel has one vote in it.',
    zh: '新的选举纪元：每个 Sentinel 在其中只有一票。',
  },
  '+try-failover': {
    en: 'It wants to replace the master and asks for votes.',
    zh: '想要替换主节点，开始请求投票。',
  },
  '+vote-for-leader': {
    en: 'It gives its vote of this epoch to the Sentinel with this ID.',
    zh: '把本纪元的一票投给这个 ID 的 Sentinel。',
  },
  '+elected-leader': {
    en: 'It has enough votes: it alone may replace the master.',
    zh: '票数足够：只有它可以替换主节点。',
  },
  '-failover-abort-not-elected': {
    en: 'Too few votes in time: it gives up, and tries again later.',
    zh: '未在限时内得到足够票数：放弃，稍后再试。',
  },
  '+failover-state-select-slave': {
    en: 'It looks for the best replica to promote.',
    zh: '挑选最适合提升的副本。',
  },
  '-failover-abort-no-good-slave': {
    en: 'No replica is fit to be promoted: it gives up, and tries again later.',
    zh: '没有合适的副本：放弃，稍后再试。',
  },
  '+selected-slave': { en: 'This replica will be the new master.', zh: '这个副本将成为新主节点。' },
  '+failover-state-send-slaveof-noone': {
    en: 'It is about to tell the replica to become a master.',
    zh: '即将命令该副本成为主节点。',
  },
  '+failover-state-wait-promotion': {
    en: 'It has told the replica, and waits until INFO says master.',
    zh: '已下命令，等待 INFO 报告为主节点。',
  },
  '-failover-abort-slave-timeout': {
    en: 'The replica did not become a master in time: it gives up.',
    zh: '副本没有及时成为主节点：放弃。',
  },
  '+promoted-slave': { en: 'The replica is a master now.', zh: '该副本已成为主节点。' },
  '+failover-state-reconf-slaves': {
    en: 'Now the other replicas are told to follow the new master.',
    zh: '接着让其余副本跟随新主节点。',
  },
  '+slave-reconf-sent': {
    en: 'This replica was told to follow the new master.',
    zh: '已命令该副本跟随新主节点。',
  },
  '+slave-reconf-inprog': {
    en: 'It follows the new master, and is not in sync yet.',
    zh: '已改为跟随新主节点，尚未同步完成。',
  },
  '+slave-reconf-done': { en: 'It is in sync with the new master.', zh: '已与新主节点同步。' },
  '-slave-reconf-sent-timeout': {
    en: 'The replica did not follow in time: it will be told again.',
    zh: '副本没有及时跟随：将再次命令。',
  },
  '+failover-end-for-timeout': {
    en: 'Some replicas took too long: the failover ends without them.',
    zh: '有副本耗时过长：故障转移不再等待它们。',
  },
  '+slave-reconf-sent-be': {
    en: 'Told once more, without waiting for the result.',
    zh: '最后再命令一次，不等结果。',
  },
  '+failover-end': { en: 'The failover is complete.', zh: '故障转移完成。' },
  '+switch-master': {
    en: 'From now on it sends clients to the new address: name, old one, new one.',
    zh: '从现在起把客户端指向新地址：名称、旧地址、新地址。',
  },
  '+config-update-from': {
    en: 'This Sentinel knew a newer configuration, which it takes over.',
    zh: '从这个 Sentinel 得到更新的配置并采用。',
  },
  '+convert-to-slave': {
    en: 'An old master came back, and is told to be a replica.',
    zh: '旧主节点回来了，被命令成为副本。',
  },
  '+fix-slave-config': {
    en: 'A replica followed somebody else, and is told whom to follow.',
    zh: '有副本跟随了别人，被命令改正。',
  },
  '+tilt': {
    en: 'Its clock jumped or it stood still: it trusts no times, and only watches.',
    zh: '时钟跳变或进程停顿：时间不可信，只观察不行动。',
  },
  '-tilt': { en: 'Times make sense again: it acts as usual.', zh: '时间恢复可信：照常行动。' },
};
