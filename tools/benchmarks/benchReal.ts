/**
 * Compares the simulator with real Redis in one run on one machine. It runs redis-benchmark against
 * the simulator's TCP bridge and against a redis-server, and measures the CPU time of idle
 * clusters. The ratios also apply to other machines, but the absolute numbers do not. If Redis is
 * not installed, the output says so.
 */
import { execFile, spawn, type ChildProcess } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { promisify } from 'node:util';
import { mean } from '../fidelity/stats.ts';
import { measureIdle, measureLoad } from './engineBenchmarks.ts';
import type { Clock } from './measureSlices.ts';
import { measureSentinels } from './sentinelBenchmarks.ts';

type Metrics = Record<string, unknown>;

export const run = promisify(execFile);

const TESTS = 'set,get,incr,lpush,hset,sadd,mset,lrange_100';
const CLIENTS = 50;
const START_MS = 30_000;

/** Measures redis-benchmark's commands per second, with and without pipelining. */
export async function measureBridge(requests: number): Promise<Metrics[]> {
  return withPrograms(async (programs) => {
    const real = await freePort();
    const ours = await freePort();
    programs.push(startRedis(real, []));
    const options = ['--mode', 'standalone', '--cpu', 'free', '--port', String(ours)];
    programs.push(
      spawn(process.execPath, ['scripts/runNode.mjs', 'src/node/bridge/bridge.ts', ...options], {
        stdio: 'ignore',
      }),
    );
    await Promise.all([answers(real), answers(ours)]);
    const rows: Metrics[] = [];
    for (const pipeline of [1, 16]) {
      const theirs = await rates(real, requests * pipeline, pipeline);
      const bridged = await rates(ours, requests * pipeline, pipeline);
      for (const [command, redisServer] of theirs) {
        const bridge = bridged.get(command) ?? 0;
        rows.push({ command, pipeline, redisServer, bridge, ratio: bridge / redisServer });
      }
    }
    return rows;
  });
}

/** Measures the CPU ms per second of an idle cluster, real and simulated. */
export async function measureReal(
  nodes: number,
  nodeTimeoutMs: number,
  cpuNow: Clock,
): Promise<Metrics> {
  const [row] = await withPrograms(async (programs) => {
    const ports = await Promise.all(Array.from({ length: nodes }, () => freePort()));
    const cluster = ['--cluster-enabled', 'yes', '--cluster-node-timeout', String(nodeTimeoutMs)];
    for (const port of ports) programs.push(startRedis(port, cluster));
    await Promise.all(ports.map(answers));
    const addresses = ports.map((port) => `127.0.0.1:${port}`);
    await run('redis-cli', ['--cluster', 'create', ...addresses, '--cluster-yes']);
    await pause(SETTLE_MS);
    const { realMs, perSecond: realPings } = await measureIdleProcesses(programs, () =>
      sumOf(ports, ['CLUSTER', 'INFO'], 'messages_ping_sent'),
    );
    const size = { masters: nodes, replicas: 0 };
    const ours = measureIdle(size, nodeTimeoutMs, MEASURED, cpuNow);
    const simulatedMs = ours.msPerVirtualSecond;
    const { pingsPerSecond } = ours;
    return [{ nodes, realMs, simulatedMs, ratio: realMs / simulatedMs, realPings, pingsPerSecond }];
  });
  return { nodeTimeoutMs, ...row };
}

/**
 * Measures the CPU ms per second of an idle master with two replicas and three Sentinels, real and
 * simulated.
 */
export async function measureRealSentinels(cpuNow: Clock, firstPort: number): Promise<Metrics> {
  const size = { masters: 1, replicas: 2, sentinels: 3 };
  const [row] = await withPrograms(async (programs) => {
    const ports = await freePorts(firstPort, 1 + size.replicas + size.sentinels);
    const [master = 0] = ports;
    const nodes = ports.slice(0, 3);
    const sentinels = ports.slice(3);
    programs.push(startRedis(master, []));
    for (const port of nodes.slice(1))
      programs.push(startRedis(port, ['--replicaof', '127.0.0.1', String(master)]));
    await Promise.all(nodes.map(answers));
    for (const port of sentinels) programs.push(startSentinel(port, master));
    await Promise.all(sentinels.map(answers));
    await pause(SETTLE_MS);
    const { realMs, perSecond: realCommands } = await measureIdleProcesses(programs, () =>
      sumOf(ports, ['INFO', 'stats'], 'total_commands_processed'),
    );
    const { msPerVirtualSecond: simulatedMs, commandsPerSecond } = measureSentinels(
      size,
      MEASURED,
      cpuNow,
    );
    return [{ realMs, simulatedMs, ratio: realMs / simulatedMs, realCommands, commandsPerSecond }];
  });
  return { ...size, ...row };
}

/**
 * Measures the end-to-end cost of client commands, half of which are writes. The real side is
 * redis-benchmark against a redis-server with a replica. The simulated side is simulated clients
 * against three masters with one replica each.
 */
export async function measureRealLoad(requests: number, nowMs: Clock): Promise<Metrics[]> {
  return withPrograms(async (programs) => {
    const master = await freePort();
    const replica = await freePort();
    programs.push(startRedis(master, []));
    programs.push(startRedis(replica, ['--replicaof', '127.0.0.1', String(master)]));
    await Promise.all([answers(master), answers(replica)]);
    const rows: Metrics[] = [];
    for (const pipeline of [1, 16]) {
      const real = await rates(master, requests * pipeline, pipeline, 'set,get');
      // The load is half writes and half reads, so average the time per command of the two, not
      // their rates.
      const realUs = mean([...real.values()].map((perSecond) => 1e6 / perSecond));
      const workload = { clients: CLIENTS, ratePerSecond: 0, pipeline };
      const { usPerOperation } = measureLoad(workload, { warm: 6, measured: 2 }, nowMs);
      const name = `clients' commands, pipeline ${pipeline}`;
      rows.push({ name, realUs, simulatedUs: usPerOperation, ratio: realUs / usPerOperation });
    }
    return rows;
  });
}

/**
 * Time to wait before measuring, because a newly formed cluster sends more pings than it does in a
 * steady state.
 */
const SETTLE_MS = 20_000;
const WINDOW_MS = 30_000;
/**
 * The warm-up and measurement durations in virtual seconds. Their total stays under 35 minutes,
 * because later times in µs exceed V8's small integer range, which makes the simulation 25 %
 * slower.
 */
const MEASURED = { warm: 300, measured: 1_500 };

export async function withPrograms(
  measure: (programs: ChildProcess[]) => Promise<Metrics[]>,
): Promise<Metrics[]> {
  const programs: ChildProcess[] = [];
  try {
    return await measure(programs);
  } catch (problem) {
    return [{ peer: 'not measured', problem: (problem as Error).message.split('\n')[0] }];
  } finally {
    for (const program of programs) program.kill();
  }
}

export function startRedis(port: number, more: readonly string[]): ChildProcess {
  const folder = newFolder();
  const address = ['--bind', '127.0.0.1', '--port', String(port)];
  return runIn(folder, [...address, '--dir', folder, '--save', '', ...more]);
}

/** A Sentinel stores its state in its configuration file, so it needs a writable one. */
function startSentinel(port: number, master: number): ChildProcess {
  const folder = newFolder();
  const file = join(folder, 'sentinel.conf');
  const monitor = `sentinel monitor mymaster 127.0.0.1 ${master} 2`;
  writeFileSync(file, `port ${port}\nbind 127.0.0.1\ndir ${folder}\n${monitor}\n`);
  return runIn(folder, [file, '--sentinel']);
}

function newFolder(): string {
  return mkdtempSync(join(tmpdir(), 'slotscope-bench-'));
}

function runIn(folder: string, words: readonly string[]): ChildProcess {
  const program = spawn('redis-server', words, { stdio: 'ignore' });
  // Ignore spawn errors here. A missing program is detected later, when it does not respond.
  program.once('error', () => undefined);
  program.once('exit', () => rmSync(folder, { recursive: true, force: true }));
  return program;
}

/** Returns `count` free ports starting at `first`, or any free ports if `first` is 0. */
async function freePorts(first: number, count: number): Promise<number[]> {
  const ports: number[] = [];
  for (let port = first; ports.length < count; port += first === 0 ? 0 : 1)
    ports.push(
      ...(await freePort(port).then(
        (free) => [free],
        () => [],
      )),
    );
  return ports;
}

/** Returns a port that was free when checked, and whose cluster bus port was also free. */
export function freePort(wanted = 0): Promise<number> {
  return new Promise((resolve, reject) => {
    const probe = createServer();
    probe.once('error', reject);
    probe.listen(wanted, '127.0.0.1', () => {
      const { port } = probe.address() as AddressInfo;
      probe.close(() => resolve(port > PORT_MAX ? port - BUS_OFFSET : port));
    });
  });
}

const BUS_OFFSET = 10_000;
const PORT_MAX = 65_535 - BUS_OFFSET;

export async function answers(port: number): Promise<void> {
  const endMs = performance.now() + START_MS;
  for (;;) {
    const asked = await run('redis-cli', ['-p', String(port), 'PING']).catch(
      (error: Error) => error,
    );
    if ('stdout' in asked && asked.stdout === 'PONG\n') return;
    if (performance.now() > endMs) throw new Error(`no server answers on port ${port}`);
    await pause(100);
  }
}

async function rates(
  port: number,
  requests: number,
  pipeline: number,
  tests = TESTS,
): Promise<Map<string, number>> {
  const words = ['-p', port, '-n', requests, '-c', CLIENTS, '-P', pipeline, '-r', 100_000];
  const options = [...words.map(String), '-t', tests, '--csv'];
  const { stdout } = await run('redis-benchmark', options);
  const rows = [...stdout.matchAll(/^"([^"]+)","([\d.]+)"/gm)];
  return new Map(rows.map(([, name = '', rate]) => [name, Number(rate)]));
}

/** Returns the CPU time of these processes in ms. Linux only. */
function cpuOf(programs: readonly ChildProcess[]): number {
  const spent = (pid: number): number =>
    Number(readFileSync(`/proc/${pid}/schedstat`, 'utf8').split(' ')[0]) / 1e6;
  return programs.reduce((sum, { pid }) => sum + spent(pid ?? 0), 0);
}

/**
 * Measures idle Redis processes: their CPU ms per second, and the per-second increase of the
 * counter that `count` returns.
 */
async function measureIdleProcesses(
  programs: readonly ChildProcess[],
  count: () => Promise<number>,
): Promise<{ readonly realMs: number; readonly perSecond: number }> {
  const cpuMs = cpuOf(programs);
  const counted = await count();
  const startMs = performance.now();
  await pause(WINDOW_MS);
  const seconds = (performance.now() - startMs) / 1_000;
  const realMs = (cpuOf(programs) - cpuMs) / seconds;
  return { realMs, perSecond: ((await count()) - counted) / seconds };
}

/** Sums a field over each server's reply. */
async function sumOf(
  ports: readonly number[],
  question: readonly string[],
  field: string,
): Promise<number> {
  const counts = ports.map(async (port) => {
    const { stdout } = await run('redis-cli', ['-p', String(port), ...question]);
    return Number(new RegExp(`${field}:(\\d+)`).exec(stdout)?.[1] ?? 0);
  });
  return (await Promise.all(counts)).reduce((sum, count) => sum + count, 0);
}
