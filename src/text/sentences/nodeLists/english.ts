/** Strings for the problems that a cluster's node list shows. */
import { definitions, english as dangers } from '../../i18n/dangers/english.ts';

const ASK_AGAIN =
  'The lists may be from different moments. Run CLUSTER NODES on every node within a few seconds, while no failover or resharding is running, and check those outputs together.';
const BACK_UP =
  'Back up the keys of each master concerned before you reconnect nodes or change a slot or a role, because a master that loses a slot deletes its keys in that slot.';
const CHECK_BUS = `If the difference lasts, look for the link state disconnected in each list, which shows a bus port that is not reached. ${BACK_UP}`;
const FIND_KEYS = `If the difference lasts, find the keys with CLUSTER COUNTKEYSINSLOT {{slot}} on each master, and likewise for any further slot. ${BACK_UP} Do not run --cluster fix. ${dangers.clusterFixRisk}`;
const ANNOUNCE_NODES =
  'These nodes must announce real addresses. First check that each accepts connections from the other machines on its client port and its bus port, which bind and protected-mode can prevent. Then set cluster-announce-ip to that address with CONFIG SET, and save it with CONFIG REWRITE.';
const ANNOUNCE_SERVERS = `Every node must announce a real address at which it accepts connections. Set replica-announce-ip on each server and sentinel announce-ip on each Sentinel, and use the master’s real address in replicaof. A Sentinel keeps a replica’s old entry until it is reset. ${definitions.sentinelReset} If the master itself has the loopback address, monitor it again under its real one. ${definitions.monitorAgain}`;

export const english = {
  infoOpenSlot: 'Slot {{slot}} is open: its migration from {{from}} to {{to}} has not finished.',
  infoOpenSlot_detail:
    'The slot’s keys may be split between the two masters, and some can become unreachable if one of them fails.',
  infoOpenSlot_fix: `The source is {{from}}, and the target is {{to}}. ${definitions.finishMigration}`,
  infoOpenSlot_importing:
    'Slot {{slot}} is open: {{to}} imports it, but no node reports migrating it.',
  infoOpenSlot_detail_importing:
    'A node sets this mark when it restarts with old keys of a slot that another master owns, and then logs “I have keys for slot”. An interrupted migration can leave the same mark.',
  infoOpenSlot_fix_importing: `Check the log of {{to}} and CLUSTER NODES on {{from}}, and compare the slot’s keys on both with CLUSTER GETKEYSINSLOT, in each database. An interrupted migration leaves current keys on {{to}}, but a data file leaves old ones. ${definitions.finishMigration} ${definitions.dropOldKeys}`,
  unknownNodeLine:
    'Line {{line}} is cut or is not valid CLUSTER NODES output, so its node is left out.',
  unknownNodeLine_detail: 'No failure is tested, because the list is incomplete.',
  unknownNodeLine_fix: 'Provide the complete output of CLUSTER NODES.',
  unknownOpenSlots:
    'Line {{line}} is cut inside its list of open slots, so some of them are unknown.',
  unknownOpenSlots_fix: 'Provide that node’s whole line, which shows its unfinished migrations.',
  infoNoSlots: 'The queried node knows other nodes, but no slot is assigned to any of them.',
  infoNoSlots_detail: 'The nodes have met, but the creation of the cluster has not finished.',
  infoNoSlots_fix: `First check that the nodes reach each other’s bus port. If no node has ever owned a slot, run CLUSTER RESET on each, and then redis-cli --cluster create. ${definitions.clusterReset}`,
  infoNoSlots_alone:
    'The queried node knows only itself and owns no slots, so it has not joined a cluster.',
  infoNoSlots_detail_alone:
    'Either the cluster was never created, or this node is new or has lost its nodes.conf. Setting cluster-enabled yes does not create a cluster.',
  infoNoSlots_fix_alone:
    'Run CLUSTER INFO on the other nodes. If all are new and empty, create the cluster with redis-cli --cluster create. If they already form a cluster, add this node with redis-cli --cluster add-node, or restore its nodes.conf if it has lost that file.',
  infoMinorityView:
    'The queried node cannot reach a majority of the masters, so its list does not show which nodes have stopped.',
  infoMinorityView_detail:
    'The flag fail? is only this node’s suspicion. The suspected masters may still be serving clients on the other side of a network partition.',
  infoMinorityView_isolated:
    'The queried node reaches no other node, so it is probably cut off or has old addresses.',
  infoMinorityView_detail_isolated:
    'The flag fail? is only this node’s suspicion. The other nodes may still be serving clients.',
  infoMasterFailing_suspected: 'The queried node suspects the master {{address}} (fail?).',
  infoMasterFailing_detail_suspected:
    'No majority of the masters has confirmed this, so that master may be running.',
  infoNodeFailing_suspected: 'The queried node suspects the node {{address}} (fail?).',
  infoNodeFailing_detail_suspected: 'It owns no slots, and may be running.',
  infoMasterFailing: 'The master {{address}} is marked as failing.',
  infoMasterFailing_detail: 'It still owns slots, so no replica has replaced it yet.',
  infoNodeFailing: 'The node {{address}} is marked as failing.',
  infoNodeFailing_detail: 'It owns no slots.',
  infoUnknownMaster: '{{address}} is a replica, but the node list does not show its master.',
  infoUnknownMaster_detail:
    'The list may be incomplete, or the node may have become a replica a few seconds ago. It is simulated as a master without slots, so its shard has one replica less.',
  infoUnknownMaster_fix: 'Also provide the output of CLUSTER NODES from {{address}}.',
  infoNoAddress: 'The cluster has no address for the node {{id}} (noaddr).',
  infoNoAddress_detail:
    'This usually means that a node with another ID now answers at its address, for example after a restart without nodes.conf.',
  infoNoAddress_fix: `If the node owns slots, promote its replica, because slots that you assign to another master start empty. Then run CLUSTER FORGET {{id}} on every other node. ${definitions.clusterForget}`,
  infoOpenSlot_unconfirmed:
    'Slot {{slot}} is open: {{to}} imports it, and the sources do not show whether {{from}} migrates it.',
  infoOpenSlot_detail_unconfirmed:
    'An interrupted migration leaves this mark. So does a restart with old keys of a slot that another master owns.',
  infoOpenSlot_fix_unconfirmed: `Do not run --cluster fix yet. ${dangers.clusterFixRisk} Run {{list}}, and check this text again together with the output and the log of {{to}} since its start.`,
  infoOpenSlot_oldKeys:
    'Slot {{slot}} is open, because {{to}} has restarted with old keys of that slot.',
  infoOpenSlot_detail_oldKeys:
    'No node reports migrating it, and clients use the current keys on {{from}}.',
  infoOpenSlot_fix_oldKeys: `The old keys are on {{to}}. ${definitions.dropOldKeys}`,
  unknownSlotOwner_one:
    'The node lists disagree about slot {{slots}}. Its owner is {{owner}} in {{first}}, but {{rival}} in {{second}}.',
  unknownSlotOwner_other:
    'The node lists disagree about slots {{slots}}. Their owner is {{owner}} in {{first}}, but {{rival}} in {{second}}.',
  unknownSlotOwner_detail:
    'If the lists are from the same moment, clients are sent to different masters for the same keys.',
  unknownSlotOwner_fix: `${ASK_AGAIN} ${FIND_KEYS}`,
  unknownSlotOwner_none_one:
    'The node lists disagree about slot {{slots}}. Its owner is {{owner}} in {{first}}, but it is unassigned in {{second}}.',
  unknownSlotOwner_none_other:
    'The node lists disagree about slots {{slots}}. Their owner is {{owner}} in {{first}}, but they are unassigned in {{second}}.',
  unknownSlotOwner_detail_none:
    'A node that knows no owner for a slot rejects its keys, and by default all other keys too (CLUSTERDOWN).',
  unknownSlotOwner_fix_none: `${ASK_AGAIN} ${FIND_KEYS}`,
  infoSlotConflict_fix: `Both masters make this claim themselves, with the same config epoch. ${FIND_KEYS}`,
  unknownNodeRole:
    'The node lists disagree about the master of {{address}}. It is {{master}} in {{first}}, but {{rival}} in {{second}}.',
  unknownNodeRole_fix: `${ASK_AGAIN} ${CHECK_BUS}`,
  unknownNodeRole_master:
    'The node lists disagree about the role of {{address}}. It is a replica of {{master}} in {{first}}, but a master in {{second}}.',
  unknownNodeRole_fix_master: `${ASK_AGAIN} ${CHECK_BUS}`,
  unknownMembers:
    'The node lists disagree about the members of the cluster. These nodes are in {{first}}, but not in {{second}}: {{nodes}}.',
  unknownMembers_detail:
    'A node may have been joining, only some nodes may have forgotten it, or a list may be incomplete.',
  unknownMembers_fix: `${ASK_AGAIN} ${CHECK_BUS}`,
  infoOlderList_fix: `A higher config epoch or the node’s own line shows which list is out of date, and the twin does not follow that list. No action is needed if it was taken earlier. Otherwise run CLUSTER NODES on the same nodes again. ${CHECK_BUS}`,
  assumeOneList:
    'The node lists disagree and do not show which of them is right, so the twin may have other slots, roles or nodes than the cluster.',
  assumeLatestList:
    'Of several lists of one node, only the one with the highest config epoch is used, or else the last one.',
  infoLoopback:
    'The node list has loopback addresses among routable ones: {{nodes}}. Clients and nodes on other machines are sent to their own loopback address instead of these nodes.',
  infoLoopback_fix: ANNOUNCE_NODES,
  unknownLoopback:
    'The node list has loopback addresses among routable ones: {{nodes}}. It does not show whether clients and nodes on other machines are given these addresses.',
  unknownLoopback_detail:
    'Such an address is harmless if only the node itself lists it, or if clients use hostnames and every node reaches it.',
  unknownLoopback_fix: `Run CLUSTER NODES and CLUSTER SLOTS on a node of another machine, and continue only if they show a loopback address too. ${ANNOUNCE_NODES}`,
  replyLoopback:
    'Sentinel has loopback addresses among routable ones: {{nodes}}. Clients and nodes on other machines are sent to their own loopback address instead of these nodes.',
  replyLoopback_fix: ANNOUNCE_SERVERS,
  unknownLoopbackPeer:
    'Some nodes are listed at loopback addresses, and others at routable ones. The sources do not show whether Sentinels give these addresses to other machines: {{nodes}}.',
  unknownLoopbackPeer_detail:
    'A Sentinel learns the replicas’ addresses from the master’s INFO. Clients and nodes on other machines would then be sent to their own loopback address. Without Sentinel, such an address is harmless.',
  unknownLoopbackPeer_fix:
    'If Sentinels monitor these servers, provide the replies of each to SENTINEL MASTERS and SENTINEL REPLICAS. A replica must then announce a routable address with replica-announce-ip.',
  assumeUnknownMachines:
    'The sources do not show where {{names}} run, so the twin keeps each of them apart from all other nodes. A failure of a real machine may stop more nodes.',
} as const;
