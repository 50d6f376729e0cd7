/**
 * A node as CLUSTER NODES describes it.
 *
 * Source: redis 7.0.15, cluster.c, clusterGenNodeDescription.
 */
import type { SlotRange } from '../../../protocol/RunSetup.ts';

/** A slot on its way, and the ID of the node at its other end. */
export interface OpenSlot {
  readonly slot: number;
  readonly way: 'migrating' | 'importing';
  readonly peer: string;
}

export interface NodeLine {
  readonly id: string;
  /** Empty: the node that was asked did not know it. */
  readonly ip: string;
  readonly port: number;
  /** 0 = it said none. */
  readonly busPort: number;
  readonly hostname: string;
  readonly flags: ReadonlySet<string>;
  /** ID of its master; null = it has none. */
  readonly master: string | null;
  readonly epoch: number;
  /** Ascending. */
  readonly slots: readonly SlotRange[];
  readonly open: readonly OpenSlot[];
  /** How far its replication stream is, bytes; absent = not told, as by CLUSTER NODES itself. */
  readonly offset?: number;
}

/** The line that cannot be read, from 1, and its text. */
export interface BadLine {
  readonly line: number;
  readonly text: string;
}

/** A healthy node of which little was told; masters have an epoch each. */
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

const NODE_LINE = /^[0-9a-f]{40}\s+\S*:\d+\S*\s+[a-z?,]+\s+(?:[0-9a-f]{40}|-)(?:\s|$)/;
/** CLUSTER REPLICAS answers with a list of such lines. */
const AROUND = /^\s*(?:\d+\) )?"?|"?\s*$/g;

/** No command, no directive and no other answer begins like that. */
export function isNodeLine(line: string): boolean {
  return NODE_LINE.test(bareNodeLine(line));
}

export function bareNodeLine(line: string): string {
  return line.replaceAll(AROUND, '');
}
