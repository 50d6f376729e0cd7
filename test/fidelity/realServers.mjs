/** Real redis-servers in cluster mode on loopback, for the scripts that record them. */
import { spawn } from 'node:child_process';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Redis } from 'ioredis';

/**
 * The servers' port range. Their cluster bus ports, 10,000 higher, stay below the system's
 * ephemeral ports.
 */
const PORTS = { first: 20_000, count: 1_900 };
/** Client options that retry until a server is up. */
const KEEP_RETRYING = { retryStrategy: () => 50, maxRetriesPerRequest: null };

/** @type {Set<import('node:child_process').ChildProcess>} */
const running = new Set();
process.on('exit', () => running.forEach((server) => server.kill('SIGKILL')));
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(1));
let started = 0;

/**
 * Starts the servers in quick succession, as in the reference runs, so that their crons are in
 * step.
 *
 * @param {{ N: number, nt: number }} group `N` nodes, node-timeout `nt` ms
 * @param {(node: number, ports: number[]) => string} [nodesConfOf] if absent, the nodes start
 *   without peers
 */
export async function startServers({ N, nt }, nodesConfOf) {
  const dir = await mkdtemp(join(tmpdir(), 'bus-'));
  const ports = Array.from({ length: N }, () => PORTS.first + (started++ % PORTS.count));
  if (nodesConfOf !== undefined)
    for (const [node, port] of ports.entries())
      await writeFile(join(dir, `nodes-${port}.conf`), nodesConfOf(node, ports));
  const servers = ports.map((port) => startServer(dir, port, nt));
  const clients = ports.map((port) => new Redis(port, '127.0.0.1', KEEP_RETRYING));
  for (const client of clients) client.on('error', () => {});
  await Promise.all(clients.map((client) => client.ping()));
  return {
    ports,
    clients,
    /** @param {number} node */
    kill: (node) => kill(servers[node]),
    /** @param {number} node */
    restart: (node) => void (servers[node] = startServer(dir, ports[node] ?? 0, nt)),
    logs: () => Promise.all(ports.map((port) => readFile(join(dir, `${port}.log`), 'utf8'))),
    stop: async () => {
      for (const client of clients) client.disconnect();
      await Promise.all(servers.map(kill));
      await rm(dir, { recursive: true });
    },
  };
}

/** @param {string} dir @param {number} port @param {number} nt */
function startServer(dir, port, nt) {
  const own = ['--port', port, '--dir', dir, '--cluster-config-file', `nodes-${port}.conf`];
  const files = ['--logfile', `${port}.log`, '--dbfilename', `${port}.rdb`, '--save', ''];
  const all = ['--bind', '127.0.0.1', '--cluster-enabled', 'yes', '--cluster-node-timeout', nt];
  const env = { ...process.env, TZ: 'UTC' };
  const server = spawn('redis-server', [...own, ...files, ...all].map(String), {
    stdio: 'ignore',
    env,
  });
  running.add(server);
  server.on('exit', () => running.delete(server));
  return server;
}

/** @param {import('node:child_process').ChildProcess | undefined} server */
async function kill(server) {
  if (server === undefined || !running.has(server)) return;
  const ended = new Promise((done) => server.on('exit', done));
  server.kill('SIGKILL');
  await ended;
}

/** @param {Redis | undefined} client @param {(string | number)[]} words */
export async function cluster(client, ...words) {
  return String(await client?.call('CLUSTER', words));
}

/** @param {Redis[]} clients @param {string} type the cluster bus message type, such as `ping` */
export async function sentBy(clients, type) {
  const infos = await Promise.all(clients.map((client) => cluster(client, 'INFO')));
  const counts = infos.map((info) => new RegExp(`messages_${type}_sent:(\\d+)`).exec(info)?.[1]);
  return counts.reduce((sum, count) => sum + Number(count ?? 0), 0);
}
