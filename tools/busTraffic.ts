/**
 * Compares `busMessagesPerSecond` and `busBytesPerSecond` with idle clusters of real Valkey 9.1 servers,
 * which report their bytes in CLUSTER INFO. It exits with 1 if any figure differs by more than 10 %.
 *
 * Run it on an idle machine. At a short timeout, a delay of a few milliseconds lets gossip replace many
 * PINGs, so each line also shows how long the real servers waited for a CPU whenever they woke up.
 *
 *   npm run bus-traffic -- [--first-port 5500]
 */
import { execFile } from 'node:child_process';
import { existsSync, mkdtempDisposableSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs, promisify } from 'node:util';
import { planRuns } from '../src/analysis/runs/experiments/planRuns.ts';
import { numericFieldsOf } from '../src/analysis/runs/experiments/probes/fieldMeter.ts';
import { startProbe } from '../src/analysis/runs/experiments/probes/startProbe.ts';
import { finish, Sandbox } from '../src/analysis/runs/Sandbox.ts';
import { SECOND_US } from '../src/model/base/timeUnits.ts';
import { readSettings } from '../src/model/formats/settings/readSettings.ts';
import { DEFAULT_SETUP } from '../src/model/formats/setup/defaultSetup.ts';
import { expandSetup } from '../src/model/formats/setup/expandSetup.ts';
import { engineApi } from '../src/simulator/engine/engineApi.ts';
import { areFree } from './realServers/freePorts.ts';
import { RealProcess } from './realServers/RealProcess.ts';
import { missingServer, serverProgram } from './realServers/serverPrograms.ts';

const SERVER = 'valkey-9.1';
// The sizes, the timeouts and the tolerance were chosen before the first measurement.
const SIZES = [6, 12, 30];
const TIMEOUTS_MS = [2_000, 15_000];
const TOLERANCE_PERCENT = 10;
/** The handshakes and the first syncs of a new cluster are over after this time. */
const WARM_UP_S = 20;
const MEASURED_S = 60;
const SEEDS = [1, 2, 3, 4, 5];
const BUS_OFFSET = 10_000;
const METRICS = ['busMessagesPerSecond', 'busBytesPerSecond'] as const;
const FIELDS = ['cluster_stats_messages_sent', 'cluster_stats_bytes_sent'];

/** Messages and bytes per node and second, followed for real servers by their mean wait for a CPU in ms. */
type Rates = readonly number[];

function simulate(nodes: number, timeoutMs: number, seed: number): Rates {
  const settings = `server ${SERVER}; masters ${nodes / 2}; replicas 1; cluster-node-timeout ${timeoutMs}; clients 1; rate 2`;
  const deployment = readSettings(expandSetup(DEFAULT_SETUP), settings);
  const plan = { ...planRuns(deployment, [[]], seed), metrics: METRICS };
  const sandbox = Sandbox.ofSetup(engineApi, plan.setup);
  finish(sandbox.runTo(plan.faultUs));
  const probe = startProbe(sandbox, plan, []);
  for (let second = 0; second < MEASURED_S; second++) {
    finish(sandbox.runTo(sandbox.nowUs + SECOND_US));
    probe.sample();
  }
  const { probed } = probe.read(sandbox.summarize());
  return METRICS.map((name) => probed?.[name] ?? NaN);
}

async function cli(...args: readonly string[]): Promise<string> {
  return (await promisify(execFile)(serverProgram(SERVER, 'cli'), args)).stdout;
}

/** The nanoseconds for which a process has waited for a CPU, and how often it has run. Only Linux reports them. */
function readScheduling(pid: number | undefined): readonly [waitedNs: number, runs: number] {
  const path = `/proc/${pid}/schedstat`;
  const [, waitedNs, runs] = existsSync(path) ? readFileSync(path, 'utf8').split(' ') : [];
  return [Number(waitedNs), Number(runs)];
}

/** Each node is timed separately, because reading all of them takes a while. */
async function measureNode(port: number): Promise<Rates> {
  const pid = numericFieldsOf(await cli('-p', String(port), 'INFO', 'server')).get('process_id');
  const read = async (): Promise<readonly number[]> => {
    const fields = numericFieldsOf(await cli('-p', String(port), 'CLUSTER', 'INFO'));
    return [
      performance.now(),
      ...readScheduling(pid),
      ...FIELDS.map((name) => fields.get(name) ?? NaN),
    ];
  };
  const first = await read();
  await sleep(MEASURED_S * 1_000);
  const [ms = 0, waitedNs = 0, runs = 0, ...counts] = (await read()).map(
    (one, at) => one - (first[at] ?? NaN),
  );
  return [...counts.map((count) => (1_000 * count) / ms), waitedNs / runs / 1e6];
}

async function measureReal(nodes: number, timeoutMs: number, firstPort: number): Promise<Rates> {
  if (!(await areFree(firstPort, nodes)) || !(await areFree(firstPort + BUS_OFFSET, nodes)))
    throw new Error(`The ${nodes} ports from ${firstPort} on, or their bus ports, are in use.`);
  using folder = mkdtempDisposableSync(join(tmpdir(), 'slotscope-bus-'));
  const ports = Array.from({ length: nodes }, (_, at) => firstPort + at);
  const lines = ['cluster-enabled yes', `cluster-node-timeout ${timeoutMs}`, 'save ""'];
  const servers = ports.map(
    (port) => new RealProcess('server', port, join(folder.path, String(port)), lines, SERVER),
  );
  try {
    await Promise.all(servers.map((server) => server.start()));
    const addresses = ports.map((port) => `127.0.0.1:${port}`);
    await cli('--cluster', 'create', ...addresses, '--cluster-replicas', '1', '--cluster-yes');
    await sleep(WARM_UP_S * 1_000);
    return meanOf(await Promise.all(ports.map(measureNode)));
  } finally {
    await Promise.all(servers.map((server) => server.kill()));
  }
}

function meanOf(all: readonly Rates[]): Rates {
  return (all[0] ?? []).map(
    (_, at) => all.reduce((sum, one) => sum + (one[at] ?? NaN), 0) / all.length,
  );
}

async function compare(firstPort: number): Promise<void> {
  console.log('nodes\ttimeout\tmetric\treal\tsimulated\tdifference\tCPU wait');
  for (const timeoutMs of TIMEOUTS_MS)
    for (const nodes of SIZES) {
      const real = await measureReal(nodes, timeoutMs, firstPort);
      const simulated = meanOf(SEEDS.map((seed) => simulate(nodes, timeoutMs, seed)));
      for (const [at, name] of METRICS.entries()) {
        const figures = [real[at] ?? NaN, simulated[at] ?? NaN] as const;
        const percent = 100 * (figures[1] / figures[0] - 1);
        if (!(Math.abs(percent) <= TOLERANCE_PERCENT)) process.exitCode = 1;
        const cells = [...figures.map((one) => one.toFixed(2)), `${percent.toFixed(1)} %`];
        console.log([nodes, timeoutMs, name, ...cells, `${real.at(-1)?.toFixed(2)} ms`].join('\t'));
      }
    }
}

const { values } = parseArgs({ options: { 'first-port': { type: 'string', default: '5500' } } });
const missing = missingServer(SERVER);
if (missing !== null) throw new Error(missing);
await compare(Number(values['first-port']));
