/**
 * Records cluster bus traffic of real clusters: `node test/fidelity/recordBus.mjs meet|idle [runs]
 * > recorded/h_….json`.
 *
 * Starts redis-servers (7.0.15, from the PATH) on loopback, several clusters at a time, and writes
 * the reference data for `npm run fidelity`. `meet` joins new masters with CLUSTER MEET, and
 * measures the ms from the first MEET until each node's view is complete. `idle` measures PINGs per
 * second per node, in windows of 30 s.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { cluster, sentBy, startServers } from './realServers.mjs';

/** @typedef {import('ioredis').Redis} Redis */
/** @typedef {{ N: number, nt: number, topo?: string }} Group `N` nodes, node-timeout `nt` ms */
/** @typedef {Group & { masters?: number, lagMax?: number, phases: Record<string, number | null> }} Run */

const POLL_MS = 25;
const MEET_LIMIT_MS = 40_000;
const WINDOWS = 4;
const WINDOW_MS = 30_000;
/** The maximum number of concurrent servers. More would compete for the CPU. */
const SERVERS = 48;

/** One node's view: the nodes it knows, whether all are linked, and whether their epochs differ. @param {Redis} client */
async function viewOf(client) {
  const lines = (await cluster(client, 'NODES')).trim().split('\n');
  const known = lines
    .map((line) => line.split(' '))
    .filter((fields) => !fields[2]?.includes('handshake'));
  return {
    known: known.length,
    isLinked: known.every((fields) => fields[7] === 'connected'),
    isDistinct: new Set(known.map((fields) => fields[6])).size === known.length,
  };
}

/** @param {Group} group @returns {Promise<Run[]>} */
async function recordMeet(group) {
  const { ports, clients, stop } = await startServers(group);
  await sleep(1_000 + Math.random() * 1_000);
  const start = performance.now();
  const elapsed = () => Math.round(performance.now() - start);
  for (const [i, port] of ports.entries())
    if (i > 0) void cluster(clients[group.topo === 'star' ? 0 : i - 1], 'MEET', '127.0.0.1', port);
  /** @type {(number | null)[]} */
  const knowsAll = ports.map(() => null);
  /** @type {number | null} */
  let linked = null;
  /** @type {number | null} */
  let distinct = null;
  let lagMax = 0;
  while (elapsed() < MEET_LIMIT_MS && (linked === null || distinct === null)) {
    const before = performance.now();
    const views = await Promise.all(clients.map(viewOf));
    for (const [node, { known }] of views.entries())
      if (known === group.N) knowsAll[node] ??= elapsed();
    const isComplete = !knowsAll.includes(null);
    if (isComplete && views.every(({ isLinked }) => isLinked)) linked ??= elapsed();
    if (isComplete && views.every(({ isDistinct }) => isDistinct)) distinct ??= elapsed();
    const tookMs = performance.now() - before;
    lagMax = Math.max(lagMax, Math.round(tookMs));
    await sleep(Math.max(0, POLL_MS - tookMs));
  }
  const sorted = knowsAll.map((ms) => ms ?? Infinity).toSorted((a, b) => a - b);
  const phases = {
    first_node_knows_all: sorted[0] ?? null,
    median_node_knows_all: sorted[group.N >> 1] ?? null,
    all_know_all: sorted.at(-1) ?? null,
    all_links_connected: linked,
    all_epochs_distinct: distinct,
    meet_msgs_sent: await sentBy(clients, 'meet'),
    ping_msgs_sent: await sentBy(clients, 'ping'),
  };
  await stop();
  return [{ ...group, lagMax, phases }];
}

/** Half of the nodes are masters. @param {Redis[]} clients @param {number[]} ports */
async function formCluster(clients, ports) {
  const masters = ports.length / 2;
  const ids = await Promise.all(clients.map((client) => cluster(client, 'MYID')));
  for (const [i, client] of clients.entries()) {
    const edges = [i, i + 1].map((part) => Math.round((part * 16_384) / masters));
    if (i < masters) await cluster(client, 'ADDSLOTSRANGE', edges[0] ?? 0, (edges[1] ?? 0) - 1);
    await cluster(client, 'SET-CONFIG-EPOCH', i + 1);
    if (i > 0) await cluster(clients[0], 'MEET', '127.0.0.1', ports[i] ?? 0);
  }
  while ((await Promise.all(clients.map(viewOf))).some(({ known }) => known < ports.length))
    await sleep(POLL_MS);
  for (const [i, client] of clients.slice(masters).entries())
    await cluster(client, 'REPLICATE', ids[i] ?? '');
}

/** @param {Group} group @returns {Promise<Run[]>} */
async function recordIdle(group) {
  const { N, nt } = group;
  const { ports, clients, stop } = await startServers(group);
  await formCluster(clients, ports);
  await sleep(Math.max(8_000, nt * 1.4) + Math.random() * 1_000);
  /** @type {Run[]} */
  const runs = [];
  for (let window = 0; window < WINDOWS; window++) {
    const start = performance.now();
    const before = await sentBy(clients, 'ping');
    await sleep(WINDOW_MS);
    const pings = (await sentBy(clients, 'ping')) - before;
    const rate = (pings / N / (performance.now() - start)) * 1_000;
    runs.push({
      ...group,
      masters: N / 2,
      phases: { ping_sent_per_node: Number(rate.toFixed(3)) },
    });
  }
  await stop();
  return runs;
}

const TIMEOUTS = [2_000, 5_000, 15_000];
const KINDS = new Map([
  [
    'meet',
    {
      scenario: 'convergence after CLUSTER MEET of N fresh masters without slots',
      record: recordMeet,
      groups: [12, 6, 3].flatMap((N) =>
        TIMEOUTS.flatMap((nt) => ['star', 'chain'].map((topo) => ({ N, nt, topo }))),
      ),
    },
  ],
  [
    'idle',
    {
      scenario: 'idle cluster bus traffic',
      record: recordIdle,
      groups: TIMEOUTS.map((nt) => ({ N: 6, nt })),
    },
  ],
]);

const [name = '', times = '16'] = process.argv.slice(2);
const kind = KINDS.get(name);
if (kind === undefined) throw new Error('usage: node test/fidelity/recordBus.mjs meet|idle [runs]');
const { scenario, groups, record } = kind;
const todo = groups.flatMap((group) => Array.from({ length: Number(times) }, () => group));
/** @type {Run[]} */
const runs = [];
let servers = 0;
await Promise.all(
  todo.map(async (group) => {
    while (servers + group.N > SERVERS) await sleep(100);
    servers += group.N;
    runs.push(...(await record(group)));
    servers -= group.N;
  }),
);
const measured = new Date().toISOString();
process.stdout.write(`${JSON.stringify({ redis: '7.0.15', measured, scenario, runs })}\n`);
