/**
 * A node as CLUSTER NODES describes it.
 *
 * Source: redis 7.0.15, cluster.c, clusterGenNodeDescription.
 */
import type { Directives } from '../../../../model/protocol/Directives.ts';
import type { SlotRange } from '../../../../model/protocol/RunSetup.ts';
import type { ReplicationFault } from '../topology/ServerGroup.ts';
import type { NodeRelease } from '../versions/NodeRelease.ts';

/** The length to which Redis's documentation abbreviates node IDs. */
export const ID_CHARS = 8;

/** A migrating or importing slot, with the ID of the other node. */
export interface ListedOpenSlot {
  readonly slot: number;
  readonly way: 'migrating' | 'importing';
  /** Empty if the text does not name the other node. */
  readonly peer: string;
}

export interface NodeLine {
  readonly id: string;
  /** The node's IP address, or an empty string if the queried node did not know it. */
  readonly ip: string;
  readonly port: number;
  /** The cluster bus port, or 0 if the line does not include it. */
  readonly busPort: number;
  readonly hostname: string;
  readonly flags: ReadonlySet<string>;
  /** ID of the node's master, or null if it has none. */
  readonly master: string | null;
  readonly epoch: number;
  /** Slot ranges in ascending order. */
  readonly slots: readonly SlotRange[];
  readonly open: readonly ListedOpenSlot[];
  /** The replication offset in bytes, if known. CLUSTER NODES itself does not report it. */
  readonly offset?: number;
  /** Directives that are known to apply to this node. */
  readonly config?: Directives;
  /** The 1-based number of the node's line in the text. */
  readonly line?: number;
  /** Set on a node's own line if the text is its nodes.conf, and not a reply. */
  readonly isFromFile?: true;
  readonly linkFault?: ReplicationFault;
  readonly release?: NodeRelease;
}

/** Builds a healthy node from minimal information. Each master gets a distinct epoch. */
export function nodeAt(
  { id, ip, port }: Pick<NodeLine, 'id' | 'ip' | 'port'>,
  master: string | null,
  index: number,
): NodeLine {
  const flags = [master === null ? 'master' : 'slave', ...(index === 0 ? ['myself'] : [])];
  return {
    id,
    ip,
    port,
    busPort: 0,
    hostname: '',
    flags: new Set(flags),
    master,
    epoch: index + 1,
    slots: [],
    open: [],
  };
}

export function isDown({ flags }: NodeLine): boolean {
  return ['fail', 'fail?', 'noaddr'].some((flag) => flags.has(flag));
}

const NODE_LINE = /^[0-9a-f]{40}\s+(?=\S*:\d)\S+\s+[a-z?,]+\s+(?:[0-9a-f]{40}|-)(?:\s|$)/;
/**
 * Matches the numbering and quotes around a line, because CLUSTER REPLICAS returns these lines as
 * an array.
 */
const AROUND = /^(?:\d+\) )?"?|"$/g;

/**
 * Whether a line comes from CLUSTER NODES. No command, directive or other reply begins with the
 * same pattern.
 */
export function isNodeLine(line: string): boolean {
  return NODE_LINE.test(bareNodeLine(line));
}

export function bareNodeLine(line: string): string {
  return line.trim().replaceAll(AROUND, '');
}
