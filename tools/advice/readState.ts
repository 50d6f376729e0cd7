/** What an operator can find out about a deployment with read-only commands. */
import { isSentinel } from '../../src/model/protocol/deployment.ts';
import type { NodeReply } from '../../src/playback/host/live/readReply.ts';
import { linkFaults } from '../../src/simulator/engine/index.ts';
import { MASTER_NAME, type Testbed } from './Testbed.ts';

export type Fields = Readonly<Record<string, string | undefined>>;

export function listServers({ world }: Testbed): readonly number[] {
  return world.processes.flatMap((process, node) => (isSentinel(process) ? [] : node));
}

export function listSentinels({ world }: Testbed): readonly number[] {
  return world.processes.flatMap((process, node) => (isSentinel(process) ? node : []));
}

/** The servers that began in the first shard, at which the faults and the steps are aimed. */
export function listShard({ world }: Testbed): readonly number[] {
  return world.shared.setup.processes.flatMap(({ shard }, node) => (shard === 0 ? node : []));
}

export function isUp(bed: Testbed, node: number): boolean {
  return bed.statusOf(node).state === 'up';
}

export function isStopped(bed: Testbed, node: number): boolean {
  return bed.statusOf(node).state === 'dead';
}

export function hasRole(bed: Testbed, node: number, role: 'master' | 'replica'): boolean {
  return isUp(bed, node) && bed.statusOf(node).role === role;
}

export function masterOf(bed: Testbed, replica: number): number {
  return bed.nodeAt(bed.statusOf(replica).masterPort);
}

export function listReplicas(bed: Testbed, master: number): readonly number[] {
  return listServers(bed).filter((node) => isUp(bed, node) && masterOf(bed, node) === master);
}

/** Whether no node is frozen, and no partition separates two running nodes. */
export function isConnected(bed: Testbed): boolean {
  const hasRunning = (nodes: readonly number[]): boolean => nodes.some((node) => isUp(bed, node));
  return (
    bed.nodes.every(({ state }) => state !== 'paused') &&
    !linkFaults(bed.world).some(({ from, to }) => hasRunning(from) && hasRunning(to))
  );
}

export function textOf(reply: NodeReply): string {
  return typeof reply === 'object' ? '' : String(reply);
}

export function listOf(reply: NodeReply): readonly NodeReply[] {
  return Array.isArray(reply) ? reply : [];
}

export function readInfo(bed: Testbed, node: number, command: string): Fields {
  const lines = textOf(bed.ask(node, command)).split('\r\n');
  return Object.fromEntries(lines.map((line) => line.split(':')));
}

export function listDatabases(bed: Testbed, node: number): readonly string[] {
  return textOf(bed.ask(node, 'INFO keyspace')).match(/(?<=^db)\d+/gm) ?? [];
}

function fieldsOf(reply: NodeReply): Fields {
  const words = listOf(reply).map(textOf);
  return Object.fromEntries(words.flatMap((name, at) => (at % 2 ? [] : [[name, words[at + 1]]])));
}

export function readMonitored(bed: Testbed, sentinel: number): Fields {
  return fieldsOf(bed.ask(sentinel, `SENTINEL MASTER ${MASTER_NAME}`));
}

export function readListedReplicas(bed: Testbed, sentinel: number): readonly Fields[] {
  return listOf(bed.ask(sentinel, `SENTINEL REPLICAS ${MASTER_NAME}`)).map(fieldsOf);
}

/** Whether every Sentinel replies, names this master, and has no failover in progress. */
export function isNamedBySentinels(bed: Testbed, master: number): boolean {
  return listSentinels(bed).every((sentinel) => {
    const { port = '', flags = '' } = readMonitored(bed, sentinel);
    return bed.nodeAt(port) === master && !flags.includes('failover_in_progress');
  });
}

export function idOf(bed: Testbed, node: number): string {
  return textOf(bed.ask(node, 'CLUSTER MYID'));
}

export function readNodeLines(bed: Testbed, node: number): readonly string[] {
  return textOf(bed.ask(node, 'CLUSTER NODES')).split('\n').filter(Boolean);
}

export function readOwnLine(bed: Testbed, node: number): string {
  return readNodeLines(bed, node).find((line) => line.includes('myself')) ?? '';
}

/** The running masters that claim a slot. Without Cluster, every master claims every slot. */
export function listOwners(bed: Testbed, slot: number): readonly number[] {
  const masters = listServers(bed).filter((node) => hasRole(bed, node, 'master'));
  if (bed.setup.mode !== 'cluster') return masters;
  return masters.filter((node) => hasSlot(readOwnLine(bed, node), slot));
}

/** @param line a line of CLUSTER NODES */
function hasSlot(line: string, slot: number): boolean {
  return line
    .split(' ')
    .slice(8)
    .some((range) => {
      const [first = NaN, last = first] = range.split('-').map(Number);
      return first <= slot && slot <= last;
    });
}
