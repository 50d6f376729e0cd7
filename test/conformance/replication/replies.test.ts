/** Compares the replies of real and simulated servers to the same commands during replication. */
import { expect, test } from 'vitest';
import { RealTree } from './RealTree.ts';
import { SimulatedTree } from './SimulatedTree.ts';
import type { Tree } from './Tree.ts';

const CONFIG = { save: '', 'repl-diskless-sync-delay': '0', 'enable-debug-command': 'yes' };
const COUNT = 3;

/**
 * Each script line is `node: command`, `kill node`, `start node`, or `until node: command ~ pattern`,
 * which repeats the command until its reply matches. In a command, `@node` stands for that node's
 * address.
 */
const SCRIPTS: Readonly<Record<string, string>> = {
  refusals: `1: REPLICAOF @0
    until 1: INFO replication ~ master_link_status:up
    until 0: INFO replication ~ state=online
    1: SET a 1
    1: WAIT 1 10
    1: FAILOVER
    1: REPLICAOF @0
    1: REPLICAOF x 70000
    1: REPLICAOF x y
    1: PSYNC ? -1 FAILOVER
    0: PSYNC ? -1 FAILOVER
    0: FAILOVER TO @2
    0: FAILOVER FORCE
    0: FAILOVER TIMEOUT -1
    0: FAILOVER ABORT
    0: WAIT 1 -1
    0: WAIT 1 x
    0: REPLCONF foo bar
    0: REPLCONF capa
    0: REPLCONF rdb-filter-only everything
    0: CONFIG SET repl-diskless-load maybe
    0: CONFIG SET repl-backlog-size 1
    0: CONFIG GET repl-backlog-size
    0: CONFIG GET client-output-buffer-limit`,
  stale: `1: REPLICAOF @0
    until 1: INFO replication ~ master_link_status:up
    until 0: INFO replication ~ state=online
    0: SET a 1
    until 1: DBSIZE ~ :1
    kill 0
    until 1: INFO replication ~ master_link_status:down
    1: GET a
    1: CONFIG SET replica-serve-stale-data no
    1: GET a
    1: SET a 2
    1: PING
    1: DBSIZE
    1: ECHO here
    1: WAIT 0 10
    1: FAILOVER
    1: REPLICAOF NO ONE
    1: GET a`,
  expiry: `1: REPLICAOF @0
    until 1: INFO replication ~ master_link_status:up
    until 0: INFO replication ~ state=online
    0: DEBUG SET-ACTIVE-EXPIRE 0
    0: SET a 1 PX 100
    until 1: DBSIZE ~ :1
    until 1: PTTL a ~ :-2
    1: GET a
    1: EXISTS a
    1: TTL a
    1: KEYS *
    1: DBSIZE
    0: DBSIZE
    0: GET a
    until 1: DBSIZE ~ :0
    1: DBSIZE
    0: SET b 1 PX 100
    until 1: DBSIZE ~ :1
    until 1: PTTL b ~ :-2
    1: REPLICAOF NO ONE
    until 1: DBSIZE ~ :0
    1: DBSIZE`,
  minReplicas: `1: REPLICAOF @0
    2: REPLICAOF @0
    until 1: INFO replication ~ master_link_status:up
    until 2: INFO replication ~ master_link_status:up
    until 0: INFO replication ~ state=online.*state=online
    0: CONFIG SET min-replicas-to-write 2
    0: CONFIG SET min-replicas-max-lag 10
    0: SET a 1
    kill 2
    until 0: INFO replication ~ connected_slaves:1
    0: SET a 2
    0: GET a
    0: DEL a
    0: EXPIRE a 100
    0: PUBLISH c m
    start 2
    2: REPLICAOF @0
    until 1: INFO replication ~ master_link_status:up
    until 2: INFO replication ~ master_link_status:up
    until 0: INFO replication ~ state=online.*state=online
    0: SET a 3
    0: WAIT 2 1500`,
  writable: `1: REPLICAOF @0
    2: REPLICAOF @1
    until 1: INFO replication ~ master_link_status:up
    until 2: INFO replication ~ master_link_status:up
    until 0: INFO replication ~ state=online
    until 1: INFO replication ~ state=online
    1: CONFIG SET replica-read-only no
    1: SET own 1
    1: DBSIZE
    0: DBSIZE
    2: DBSIZE
    0: SET all 1
    until 2: EXISTS all ~ :1
    2: DBSIZE
    2: GET own`,
  memory: `1: REPLICAOF @0
    until 1: INFO replication ~ master_link_status:up
    until 0: INFO replication ~ state=online
    1: CONFIG SET maxmemory 1mb
    1: CONFIG SET maxmemory-policy allkeys-lru
    0: DEBUG POPULATE 1000 key 100
    0: SET more 1
    until 1: EXISTS more ~ :1
    1: DBSIZE
    1: GET more`,
};

async function waitForReply(tree: Tree, condition: string): Promise<void> {
  const [, node, command = '', pattern = ''] = /^(\d): (.*) ~ (.*)$/.exec(condition) ?? [];
  await tree.until(async () =>
    expect(await tree.ask(Number(node), command), `until ${condition}`).toMatch(
      new RegExp(pattern, 's'),
    ),
  );
}

async function play(tree: Tree, script: string): Promise<string[]> {
  const replies: string[] = [];
  for (const line of script.split('\n').map((each) => each.trim())) {
    const [word = '', ...rest] = line.split(' ');
    const words = rest.join(' ').replaceAll(/@(\d)/g, (_, node) => tree.addressOf(Number(node)));
    if (word === 'until') await waitForReply(tree, words);
    else if (word === 'kill') await tree.kill(Number(words));
    else if (word === 'start') await tree.start(Number(words));
    else
      replies.push(`${line}: ${JSON.stringify(await tree.ask(Number.parseInt(word, 10), words))}`);
  }
  return replies;
}

test.each(Object.entries(SCRIPTS))('%s', { timeout: 60_000 }, async (_name, script) => {
  const real = await RealTree.start(COUNT, CONFIG);
  try {
    const theirs = await play(real, script);
    expect(await play(new SimulatedTree(1, COUNT, CONFIG), script)).toEqual(theirs);
  } finally {
    await real.stop();
  }
});
