/** Servers that replicate each other, real or simulated. */
export interface Tree {
  readonly ports: readonly number[];
  start(index: number): Promise<void>;
  kill(index: number): Promise<void>;
  /** Sends a command and returns the raw reply, or an empty string if the server closes the connection. */
  ask(index: number, line: string): Promise<string>;
  /** Returns a server's address as `host port`, the form that REPLICAOF takes. */
  addressOf(index: number): string;
  /** Lets time pass until `check` no longer throws. @throws its last error after a timeout */
  until(check: () => Promise<void>): Promise<void>;
}

const SHOWN = (
  'role master_port master_link_status connected_slaves master_failover_state ' +
  'master_replid master_replid2 master_repl_offset second_repl_offset ' +
  'slave_read_repl_offset slave_repl_offset repl_backlog_active ' +
  'repl_backlog_first_byte_offset repl_backlog_histlen sync_full ' +
  'sync_partial_ok sync_partial_err'
).split(' ');

/**
 * Each server's replication state, one line each. IDs are replaced by letters in order of
 * appearance.
 */
export async function replicationStates(tree: Tree, alive: readonly boolean[]): Promise<string[]> {
  const letters = new Map([['0'.repeat(40), '-']]);
  const lines: string[] = [];
  for (const [index, isAlive] of alive.entries()) {
    if (!isAlive) continue;
    const info =
      (await tree.ask(index, 'INFO replication')) + (await tree.ask(index, 'INFO stats'));
    const fields = SHOWN.flatMap((name) => {
      const value = new RegExp(`^${name}:(.*)\\r$`, 'm').exec(info)?.[1];
      return value === undefined ? [] : [`${name}=${shown(name, value, letters, tree)}`];
    });
    const replicas = [...info.matchAll(/^slave\d+:.*port=(\d+),state=(\w+),offset=(\d+)/gm)]
      .map(([, port, state, offset]) => `${tree.ports.indexOf(Number(port))}:${state}:${offset}`)
      .toSorted();
    const keys = (await tree.ask(index, 'DBSIZE')).trim();
    lines.push(`${index} ${fields.join(' ')} replicas=${replicas.join()} keys=${keys}`);
  }
  return lines;
}

function shown(name: string, value: string, letters: Map<string, string>, tree: Tree): string {
  if (name === 'master_port') return String(tree.ports.indexOf(Number(value)));
  if (!name.startsWith('master_replid')) return value;
  const letter = letters.get(value) ?? String.fromCodePoint(64 + letters.size);
  letters.set(value, letter);
  return letter;
}
