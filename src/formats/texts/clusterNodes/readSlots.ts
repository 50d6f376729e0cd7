/**
 * Reads the replies to CLUSTER SLOTS and CLUSTER SHARDS.
 *
 * Source: redis 7.0.15, cluster.c, clusterReplyMultiBulkSlots, clusterReplyShards.
 */
import type { SlotRange } from '../../../protocol/RunSetup.ts';
import type { InputText } from '../InputText.ts';
import { pairsOf, type Reply } from '../replies.ts';
import type { Findings } from '../TextReading.ts';
import { nodeAt, type NodeLine } from './NodeLine.ts';
import { readOffset } from './withOffsets.ts';

const ID = /^[0-9a-f]{40}$/;

/** A shard. Its nodes list the master first, then the replicas. */
interface Shard {
  readonly slots: readonly SlotRange[];
  readonly nodes: readonly ShardNode[];
}

interface ShardNode extends Pick<NodeLine, 'id' | 'ip' | 'port' | 'offset'> {
  readonly isDown: boolean;
}

export function readSlots({ replies }: InputText): Pick<Findings, 'nodes'> | null {
  const shards = replies.flatMap((reply) =>
    typeof reply === 'string' ? [] : reply.flatMap((one) => rangeOf(one) ?? shardOf(one) ?? []),
  );
  const nodes = new Map<string, NodeLine>();
  for (const { slots, nodes: members } of shards) {
    const [first] = members;
    for (const member of members) {
      const master = member === first ? null : (first?.id ?? null);
      const node = nodes.get(member.id) ?? nodeAt(member, master, nodes.size);
      const flags = member.isDown ? new Set([...node.flags, 'fail']) : node.flags;
      const own = master === null ? [...node.slots, ...slots] : node.slots;
      const { offset } = member;
      nodes.set(member.id, { ...node, flags, slots: own, ...(offset !== undefined && { offset }) });
    }
  }
  return nodes.size === 0 ? null : { nodes: [...nodes.values()] };
}

/** Parses one entry of a CLUSTER SLOTS reply: `from to [ip port id …] …`. */
function rangeOf(reply: Reply): Shard | null {
  if (typeof reply === 'string') return null;
  const [from, to, ...members] = reply;
  const nodes = members.flatMap((member): ShardNode[] => {
    const [ip, port, id] = typeof member === 'string' ? [] : member;
    if (typeof ip !== 'string' || typeof id !== 'string' || !ID.test(id)) return [];
    return [{ id, ip, port: Number(port), isDown: false }];
  });
  return nodes.length === 0 ? null : { slots: [[Number(from), Number(to)]], nodes };
}

/** Parses one entry of a CLUSTER SHARDS reply: `slots [from to …] nodes [[id … ip … role …] …]`. */
function shardOf(reply: Reply): Shard | null {
  const pairs = pairsOf(reply);
  const [slots, members] = [pairs?.get('slots'), pairs?.get('nodes')];
  if (slots === undefined || typeof members !== 'object') return null;
  const nodes = members.flatMap((member) => {
    const facts = pairsOf(member);
    const [id, ip, port] = ['id', 'ip', 'port'].map((name) => String(facts?.get(name) ?? ''));
    if (id === undefined || ip === undefined || !ID.test(id)) return [];
    const isDown = facts?.get('health') === 'fail';
    const isMaster = facts?.get('role') === 'master';
    return [
      {
        id,
        ip,
        port: Number(port),
        isDown,
        isMaster,
        ...readOffset(facts?.get('replication-offset')),
      },
    ];
  });
  const numbers = typeof slots === 'string' ? [] : slots.map(Number);
  return {
    slots: numbers.flatMap((from, at) => (at % 2 > 0 ? [] : [[from, numbers[at + 1] ?? from]])),
    nodes: nodes.toSorted((a, b) => Number(b.isMaster) - Number(a.isMaster)),
  };
}
