/** The servers and Sentinels of a deployment, as far as a text or a deployment file reveals them. */
import type { Directives } from '../../../../model/protocol/Directives.ts';
import { NODES_MAX } from '../../../../model/protocol/limits.ts';
import type { ProcessSetup } from '../../../../model/protocol/RunSetup.ts';
import type { ServerStatus } from '../answers/ServerStatus.ts';
import type { SentinelFile } from '../sentinelConf/SentinelFile.ts';
import { NO_ADDRESS, type ReportedAddress } from './ReportedAddress.ts';
import type { NodeRelease } from '../versions/NodeRelease.ts';

/**
 * A fault in the replication of a running server.
 *
 * - `unsynced`: the replica's link is down, or its full sync has not finished.
 * - `unlisted`: the master's INFO does not list the replica as connected.
 * - `staleLogin`: the server's `masterauth` no longer works, so its next connection will fail.
 */
export type ReplicationFault = 'unsynced' | 'unlisted' | 'staleLogin';

export type Supervised = Pick<ProcessSetup, 'pod' | 'supervision' | 'guessed'>;

/** A node that a deployment file creates. */
export interface DeployedNode {
  /** The node's index among the members of its `Deployment`. */
  readonly member?: number;
  /** The name of its pod or service. */
  readonly label?: string;
  /** Nodes with the same value share a machine. */
  readonly machine?: string;
  /** Empty if the file does not say what supervises the node. */
  readonly supervised?: Supervised;
}

export interface KnownServer extends ReportedAddress, DeployedNode {
  readonly release?: NodeRelease;
  /** Directives that are known to apply to this server. */
  readonly config?: Directives;
  /** Servers with different run IDs or configuration files are distinct, whatever their address. */
  readonly runId?: string;
  readonly confSource?: string;
  /** Identifies a master that has answered INFO. It is the replication ID, if the reply has one. */
  readonly masterId?: string;
  /** Whether this server wrote the text. A server does not report its own IP address. */
  readonly isSelf?: boolean;
  readonly isDown?: boolean;
  readonly linkFault?: ReplicationFault;
  /** Present if the text is this server's INFO. */
  readonly status?: ServerStatus;
  /** The address as a Sentinel spells it. The remaining fields are that Sentinel's view too. */
  readonly listedAs?: string;
  /** The master that a replica has reported. */
  readonly upstream?: ReportedAddress;
  /** Whether a replica has reported that it has not synced since its start. */
  readonly hasNeverSynced?: true;
  /** Whether a monitored master has reported that it is a replica. */
  readonly reportsReplica?: true;
  readonly isFailingOver?: true;
}

/** A master and its replicas. */
export interface ServerGroup {
  /** The name under which Sentinels monitor the master. */
  readonly name?: string;
  readonly master: KnownServer;
  /** Null if the text says nothing about replicas. */
  readonly replicas: readonly KnownServer[] | null;
  /** Whether the master may have more replicas than the text mentions. */
  readonly isPartial?: boolean;
  /** Whether this master of a cluster owns no slots. */
  readonly isSpare?: boolean;
}

export interface KnownSentinel extends ReportedAddress, DeployedNode {
  readonly release?: NodeRelease;
  /** The Sentinel's own file, if it differs from that of the others. */
  readonly file?: SentinelFile;
  readonly id?: string;
  /** The source of its own file. Sentinels with different files are distinct, whatever their IDs. */
  readonly confSource?: string;
  /** The names of the masters that it monitors. If absent, it monitors all of them. */
  readonly watches?: readonly string[];
  readonly isSelf?: boolean;
  readonly isDown?: boolean;
}

/** The cost of building a group, in which a single number may stand for any count of replicas. */
export const GROUP_STEPS = 2 * NODES_MAX;

export function membersOf({ master, replicas }: ServerGroup): readonly KnownServer[] {
  return [master, ...(replicas ?? [])];
}

/** Appends entries without an address until the list has `count` entries. */
export function padded<Known>(
  known: readonly Known[],
  count: number,
): readonly (Known | ReportedAddress)[] {
  const length = Math.min(count, NODES_MAX) - known.length;
  return [...known, ...Array.from({ length }, () => NO_ADDRESS)];
}
