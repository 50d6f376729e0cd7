/**
 * Records large real clusters: `node test/fidelity/recordLarge.mjs idle|kill|mass NODES TIMEOUT
 * RUNS [KILLED]` prints a line for `test/fidelity/large.jsonl`, the reference data for `npm run
 * fidelity -- --crowds`.
 *
 * Half of the nodes are masters. `idle` measures the PINGs per second of all nodes, in windows of
 * 30 s. `kill` reads from the logs the ms from the SIGKILL of a master until the first and the last
 * node mark it FAIL, and until its replica wins the election. `mass` kills KILLED masters at once,
 * and measures how many are replaced before a failed election can be retried, and when the last one
 * is replaced.
 */
import { randomBytes } from 'node:crypto';
import { availableParallelism, loadavg } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { formedNodesConf } from '../../tools/realServers/formedNodesConf.mjs';
import { sentBy, startServers } from './realServers.mjs';

/** @typedef {Awaited<ReturnType<typeof startServers>>} Servers */

const WINDOW_MS = 30_000;
/** A replica that was not elected retries after this many node timeouts. */
const RETRY_TIMEOUTS = 4;
/**
 * The length of a `mass` run in node timeouts. By then the replicas' data is too old for another
 * election.
 */
const MASS_TIMEOUTS = 16;

const [kind = '', ...numbers] = process.argv.slice(2);
const [N = 0, nt = 0, count = 0, killed = 1] = numbers.map(Number);
const masters = N / 2;
const ids = Array.from({ length: N }, () => randomBytes(20).toString('hex'));

/** @param {number} self @param {number[]} ports */
function nodesConfOf(self, ports) {
  const nodes = ports.map((port, node) => ({ id: ids[node] ?? '', ip: '127.0.0.1', port }));
  return formedNodesConf(nodes, masters, self);
}

/**
 * Starts the servers and waits until the replicas have synced and the heartbeats have drifted
 * apart.
 */
async function startWarm() {
  const servers = await startServers({ N, nt }, nodesConfOf);
  await sleep(Math.max(20_000, nt * 4) + Math.random() * nt);
  return servers;
}

/**
 * The ms from `fromMs` until each node first logged a matching line, in ascending order.
 *
 * @param {Servers} servers @param {RegExp} like @param {number} fromMs
 */
async function loggedAfter(servers, like, fromMs) {
  const firsts = (await servers.logs()).flatMap((log) => {
    const stamps = log
      .split('\n')
      .flatMap((line) => (like.test(line) ? (line.match(/\d\d \w+ \d+ [\d:.]+/) ?? []) : []));
    return stamps.map((stamp) => Date.parse(`${stamp} UTC`) - fromMs).find((ms) => ms >= 0) ?? [];
  });
  return firsts.toSorted((a, b) => a - b);
}

async function* idle() {
  const servers = await startWarm();
  for (let run = 0; run < count; run++) {
    const [startMs, before] = [performance.now(), await sentBy(servers.clients, 'ping')];
    await sleep(WINDOW_MS);
    const pings = (await sentBy(servers.clients, 'ping')) - before;
    yield { pings: Math.round((pings / (performance.now() - startMs)) * 10_000) / 10 };
  }
  await servers.stop();
}

async function* kill() {
  const servers = await startWarm();
  for (let victim = 0; victim < count; victim++) {
    const fromMs = Date.now();
    await servers.kill(victim);
    await sleep(nt * 2 + 3_000);
    const failed = new RegExp(`(?:Marking node|FAIL message .* about) ${ids[victim]}`);
    const fails = await loggedAfter(servers, failed, fromMs);
    const [won = null] = await loggedAfter(servers, /Failover election won/, fromMs);
    const [first = NaN, last = NaN] = [fails[0], fails.at(-1)];
    yield { failMs: first, spreadMs: last - first, wonMs: won };
    servers.restart(victim);
    await sleep(nt * (1 + Math.random()));
  }
  await servers.stop();
}

async function* mass() {
  for (let run = 0; run < count; run++) {
    const servers = await startWarm();
    const fromMs = Date.now();
    await Promise.all(Array.from({ length: killed }, (_, victim) => servers.kill(victim)));
    /** @type {number[]} */
    let wins = [];
    while (wins.length < killed && Date.now() - fromMs < nt * MASS_TIMEOUTS) {
      await sleep(nt);
      wins = await loggedAfter(servers, /Failover election won/, fromMs);
    }
    const firstRound = wins.filter((ms) => ms < nt * (1 + RETRY_TIMEOUTS)).length;
    yield { firstRound, lastWonMs: wins[killed - 1] ?? null };
    await servers.stop();
  }
}

const record = new Map(Object.entries({ idle, kill, mass })).get(kind);
if (record === undefined || !Number.isInteger(masters) || !(masters > 2 && nt > 0 && count > 0))
  throw new Error(
    'usage: node test/fidelity/recordLarge.mjs idle|kill|mass NODES TIMEOUT RUNS [KILLED]',
  );
const runs = [];
for await (const run of record()) runs.push(run);
const source = `recorded on ${availableParallelism()} cores at a load of ${loadavg()[1]?.toFixed(0)}`;
const shape = { kind, nodes: N, masters, nodeTimeoutMs: nt, ...(kind === 'mass' && { killed }) };
process.stdout.write(`${JSON.stringify({ ...shape, source, runs })}\n`);
