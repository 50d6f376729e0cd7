/** Strings for a master that a Sentinel also lists as a replica, in its log or its sentinel.conf. */
import { english as replies } from '../replies/english.ts';

const EFFECT =
  'A Sentinel tells such an entry to replicate from the master’s address, which is its own. The server then still answers PING, but by default rejects writes (READONLY), and the Sentinel marks it as down because of its role.';
const REPAIR = `If a replica announces the master’s address, first correct its replica-announce-ip and replica-announce-port, and close its link with CLIENT KILL TYPE master, because the entry otherwise returns. ${replies.infoOwnReplica_fix_master}`;

export const english = {
  logOwnReplica:
    'The Sentinel made the master of {{name}}, {{address}}, a replica of itself, because it also listed that address as a replica.',
  logOwnReplica_detail: EFFECT,
  logOwnReplica_fix: REPAIR,
  logOwnListing:
    'The Sentinel listed the master of {{name}}, {{address}}, as its own replica (+slave).',
  logOwnListing_detail: EFFECT,
  logOwnListing_fix: REPAIR,
  confOwnReplica:
    'The master of {{name}}, {{address}}, is also listed as its own replica (known-replica), so the Sentinel makes it a replica of itself.',
  confOwnReplica_detail: EFFECT,
  confOwnReplica_fix: `Delete that line from the file of each Sentinel that is stopped. The further steps are needed only if a Sentinel has run with it. ${REPAIR}`,
  logOwnEntryOver:
    'The log shows that the Sentinel listed the master of {{name}}, {{address}}, as its own replica, but that server’s INFO shows role:master.',
  logOwnEntryOver_fix:
    'Run SENTINEL MASTER {{name}} and SENTINEL REPLICAS {{name}} on every Sentinel. A Sentinel that still lists the master among the replicas will make it a replica of itself, so check that Sentinel’s sentinel.conf too.',
  unknownMasterRole:
    'The Sentinel listed the master of {{name}}, {{address}}, as its own replica, and was then reset or restarted. The log does not show whether that server is a replica of itself now.',
  unknownMasterRole_fix:
    'Run {{cli}} INFO replication, and check this text again together with the command and its output.',
  unknownReplicaEntry:
    'The Sentinel lists {{entry}} as a replica of {{address}}, the master of {{name}}, and the sources do not show whether these addresses belong to one server.',
  unknownReplicaEntry_detail:
    'If they do, the Sentinel makes the master a replica of itself. If they belong to different servers, the entry is normal.',
  unknownReplicaEntry_fix:
    'On the Sentinel’s machine, run {{cli}} INFO and {{entryCli}} INFO. The same run_id means one server. In that case, check again with those outputs and the replies to SENTINEL MASTERS and SENTINEL REPLICAS {{name}}.',
  logAskRole_fix:
    'A Sentinel also marks a reachable master as down if it has become a replica of itself. Run {{cli}} INFO replication, and check this text again together with the command and its output.',
} as const;
