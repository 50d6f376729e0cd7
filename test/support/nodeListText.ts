/** Writes the lists of a small cluster, whose nodes are named by the letters a to f. */

export interface ListedNode {
  readonly ip?: string;
  readonly master?: string;
  readonly epoch?: number;
  readonly slots?: string;
  readonly flag?: string;
}

/** Null leaves a node out. */
export type NodeChanges = Readonly<Record<string, ListedNode | null>>;

const NODES: Readonly<Record<string, ListedNode>> = {
  a: { epoch: 1, slots: '0-4999' },
  b: { epoch: 2, slots: '5000-9999' },
  c: { epoch: 3, slots: '10000-16383' },
  d: { epoch: 1, master: 'a' },
  e: { epoch: 2, master: 'b' },
  f: { epoch: 3, master: 'c' },
};

function nodesWith(changes: NodeChanges) {
  return Object.entries(NODES).flatMap(([name, node], at) => {
    const usual = { name, id: name.repeat(40), ip: `10.3.0.${at + 1}`, port: 7_001 + at };
    const all = { ...usual, master: '', slots: '', ...node, ...changes[name] };
    return changes[name] === null ? [] : [all];
  });
}

export function nodesText(own: string, changes: NodeChanges = {}): string {
  const lines = nodesWith(changes).map(({ name, id, ip, port, master, epoch, slots, flag }) => {
    const flags = [name === own && 'myself', master ? 'slave' : 'master', flag].filter(Boolean);
    const role = `${flags.join()} ${master.repeat(40) || '-'}`;
    return `${id} ${ip}:${port}@1${port} ${role} 0 0 ${epoch} connected ${slots}\n`;
  });
  return lines.join('');
}

/** Writes the masters of CLUSTER SLOTS, as redis-cli prints them without a terminal. */
export function slotsText(changes: NodeChanges = {}): string {
  return nodesWith(changes)
    .flatMap(({ id, ip, port, slots }) => (slots ? [...slots.split('-'), ip, port, id] : []))
    .join('\n');
}

export function clusterCheckText(changes: NodeChanges = {}): string {
  const entries = nodesWith(changes).map(({ id, ip, port, master, slots }) =>
    master
      ? `S: ${id} ${ip}:${port}\n   slots: (0 slots) slave\n   replicates ${master.repeat(40)}\n`
      : `M: ${id} ${ip}:${port}\n   slots:[${slots}] (1 slots) master\n`,
  );
  return entries.join('');
}
