import type { Translated } from '../../i18n/Translated.ts';
import { chinese as replies } from '../replies/chinese.ts';
import type { english } from './ownReplicaEnglish.ts';

const EFFECT =
  '哨兵会让这样的条目从主节点的地址复制，而那正是它自己的地址。此后该服务器仍会响应 PING，但默认拒绝写入（READONLY），哨兵也会因为它的角色而把它标记为下线。';
const REPAIR = `如果某个从节点宣告了主节点的地址，请先改正它的 replica-announce-ip 和 replica-announce-port，并用 CLIENT KILL TYPE master 关闭它的复制连接，否则该条目还会出现。${replies.infoOwnReplica_fix_master}`;

export const chinese: Translated<typeof english> = {
  logOwnReplica:
    '哨兵把 {{name}} 的主节点 {{address}} 变成了它自己的从节点，因为哨兵同时把该地址列为从节点。',
  logOwnReplica_detail: EFFECT,
  logOwnReplica_fix: REPAIR,
  logOwnListing: '哨兵把 {{name}} 的主节点 {{address}} 列为它自己的从节点（+slave）。',
  logOwnListing_detail: EFFECT,
  logOwnListing_fix: REPAIR,
  confOwnReplica:
    '{{name}} 的主节点 {{address}} 同时被列为它自己的从节点（known-replica），因此哨兵会让它从自己复制。',
  confOwnReplica_detail: EFFECT,
  confOwnReplica_fix: `请从每个已停止的哨兵的文件中删除该行。只有哨兵曾带着该行运行过，才需要后续步骤。${REPAIR}`,
  logOwnEntryOver:
    '日志显示哨兵曾把 {{name}} 的主节点 {{address}} 列为它自己的从节点，但该服务器的 INFO 显示 role:master。',
  logOwnEntryOver_fix:
    '在每个哨兵上执行 SENTINEL MASTER {{name}} 和 SENTINEL REPLICAS {{name}}。仍把主节点列在从节点中的哨兵会让它成为自己的从节点，因此请同时检查该哨兵的 sentinel.conf。',
  unknownMasterRole:
    '哨兵曾把 {{name}} 的主节点 {{address}} 列为它自己的从节点，随后被重置或重启。日志没有说明该服务器现在是否是它自己的从节点。',
  unknownMasterRole_fix:
    '执行 {{cli}} INFO replication，然后把命令及其输出连同这段文本一起重新检查。',
  unknownReplicaEntry:
    '哨兵把 {{entry}} 列为 {{name}} 的主节点 {{address}} 的从节点，而输入没有说明这些地址是否属于同一台服务器。',
  unknownReplicaEntry_detail:
    '如果属于同一台服务器，哨兵会让主节点成为它自己的从节点。如果属于不同的服务器，该条目是正常的。',
  unknownReplicaEntry_fix:
    '在哨兵所在的机器上执行 {{cli}} INFO 和 {{entryCli}} INFO。run_id 相同即为同一台服务器。此时请连同这些输出以及 SENTINEL MASTERS 和 SENTINEL REPLICAS {{name}} 的回复重新检查。',
  logAskRole_fix:
    '可达的主节点如果成了它自己的从节点，哨兵同样会把它标记为下线。执行 {{cli}} INFO replication，然后把命令及其输出连同这段文本一起重新检查。',
};
