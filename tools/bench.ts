/**
 * `npm run bench` (`-- --json`) measures speed and size in one run. The results are comparable only
 * with other results from the same machine. The event and message counts printed with them show
 * whether two runs did the same work.
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { performance } from 'node:perf_hooks';
import { Worker } from 'node:worker_threads';
import { deflateRawSync, gzipSync, inflateRawSync } from 'node:zlib';
import { measureCheck } from './benchmarks/checkBenchmark.ts';
import { measureCheckpoint, measureIdle, measureLoad } from './benchmarks/engineBenchmarks.ts';
import { measureLargeCluster } from './benchmarks/largeHostBenchmark.ts';
import { measureDays } from './benchmarks/dayBenchmark.ts';
import { measureLostShard, measureScenarios } from './benchmarks/diagnosisBenchmark.ts';
import { measureComplexity, measureExecution } from './benchmarks/executionBenchmarks.ts';
import { measureFrame, measureSeek } from './benchmarks/hostBenchmarks.ts';
import { LARGE_CASES, measureLarge } from './benchmarks/largeBenchmarks.ts';
import { measureObserver } from './benchmarks/observerBenchmark.ts';
import { measureReshard } from './benchmarks/reshardBenchmark.ts';
import { measureFullSync, measureStream } from './benchmarks/replicationBenchmark.ts';
import { measureRewrite } from './benchmarks/rewriteBenchmark.ts';
import { measureSentinels } from './benchmarks/sentinelBenchmarks.ts';
import { measureQueue } from './benchmarks/streamBenchmarks.ts';
import { measureAddedShard, measureTraffic } from './benchmarks/trafficBenchmark.ts';
import type { Codec } from '../src/model/formats/runs/Codec.ts';
import { collectedHeap, measureMemory, measurePeers } from './benchmarks/benchPeers.ts';
import {
  measureBridge,
  measureReal,
  measureRealLoad,
  measureRealSentinels,
} from './benchmarks/benchReal.ts';
import { measureScripts } from './benchmarks/benchScripts.ts';
import { median } from './measure/results.ts';
import { readOptions, type OptionSpec } from '../src/node/cli/arguments.mjs';
import { loadQuickJsInNode } from '../src/simulator/quickjs/loadQuickJsInNode.ts';

await loadQuickJsInNode();

const SPECS: Readonly<Record<string, OptionSpec>> = {
  json: { kind: 'flag' },
  quick: { kind: 'flag' },
  /** First port for the real Sentinels and their nodes. Defaults to any free port. */
  port: { kind: 'number', min: 1, max: 60_000 },
  /** The length of the runs of the section `day`, in simulated days. Defaults to 1. */
  days: { kind: 'number', min: 1, max: 30 },
  /**
   * A commit to compare with. If given, the script reports the relative speed of idle clusters
   * instead of absolute results.
   */
  beside: { kind: 'text' },
};

const now = (): number => performance.now();
/** Returns this process's CPU time in ms, which other programs affect less than wall time. */
const cpuNow = (): number => {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
};

const codec: Codec = {
  deflate: (bytes, done) => done(new Uint8Array(deflateRawSync(bytes))),
  inflate: (packed, max, done) =>
    done(new Uint8Array(inflateRawSync(packed, { maxOutputLength: max }))),
};

type Figures = Record<string, unknown>;

/**
 * The idle clusters to benchmark, measured in CPU time. The columns are masters, replicas per
 * master, node timeout, and virtual seconds of warm-up and of measurement.
 */
const IDLE = [
  [3, 1, 2_000, 60, 2_000],
  [3, 1, 5_000, 60, 2_000],
  [15, 1, 5_000, 60, 600],
  [50, 1, 15_000, 60, 120],
  [150, 1, 15_000, 60, 60],
  [500, 1, 15_000, 240, 20],
] as const;

/**
 * Idle clusters of masters without replicas, so that only the cluster bus does any work. The
 * columns are the same as in `IDLE`.
 */
const BUS_ONLY = [
  [6, 0, 5_000, 60, 4_000],
  [30, 0, 5_000, 60, 800],
  [300, 0, 15_000, 60, 60],
] as const;

function idle(quick: boolean): Figures[] {
  const row = ([masters, replicas, timeout, warm, measured]: (
    | typeof IDLE
    | typeof BUS_ONLY
  )[number]) => ({
    work: replicas > 0 ? 'whole engine' : 'bus only',
    ...measureIdle({ masters, replicas }, timeout, { warm, measured }, cpuNow),
  });
  const whole = quick ? IDLE.slice(0, 4) : IDLE;
  const bus = quick ? BUS_ONLY.slice(0, 2) : BUS_ONLY;
  return [...bus.map(row), ...whole.map(row)];
}

/**
 * Benchmarks five Sentinels that monitor many masters, and three Sentinels that monitor one master.
 */
function sentinels(quick: boolean): Figures[] {
  const many = { masters: quick ? 20 : 100, replicas: 2, sentinels: 5 };
  const few = { masters: 1, replicas: 2, sentinels: 3 };
  return [
    { ...measureSentinels(many, { warm: 15, measured: 40 }, cpuNow) },
    { ...measureSentinels(few, { warm: 60, measured: 1_000 }, cpuNow) },
  ];
}

const CLOSED_LOOP = { clients: 50, ratePerSecond: 0 };

function load(): Figures[] {
  const seconds = { warm: 6, measured: 3 };
  const row = (name: string, workload: Parameters<typeof measureLoad>[0]): Figures => ({
    name,
    ...measureLoad(workload, seconds, now),
  });
  return [
    row('2,000 commands/s', { clients: 20, ratePerSecond: 2_000 }),
    row('50 clients, closed loop', CLOSED_LOOP),
    row('50 clients, pipeline 16', { clients: 50, ratePerSecond: 0, pipeline: 16 }),
    row('50 clients, writes only', { clients: 50, ratePerSecond: 0, readPercent: 0 }),
    { name: '50 clients, a restored world', ...measureLoad(CLOSED_LOOP, seconds, now, true) },
  ];
}

function seek(quick: boolean): Figures[] {
  const minutes = quick ? 2 : 10;
  const topology = (masters: number) =>
    ({ masters, replicasPerMaster: 1, emptyNodes: 0, start: 'formed' }) as const;
  const quiet = { clients: 0, ratePerSecond: 0 };
  const busy = { clients: 50, ratePerSecond: 10_000 };
  return [
    { load: 'idle', ...measureSeek(topology(3), 2_000, quiet, minutes, now, codec) },
    { load: '300/s', ...measureSeek(topology(3), 2_000, {}, minutes, now, codec) },
    { load: 'idle', ...measureSeek(topology(15), 5_000, quiet, minutes, now, codec) },
    {
      load: '10,000/s',
      ...measureSeek(topology(3), 2_000, busy, quick ? 0.5 : minutes, now, codec),
    },
  ];
}

/**
 * Measures the time to send the state of 1000 nodes to a worker thread and back, once as a
 * transferred buffer and once as cloned objects.
 */
async function workerBoundary(): Promise<Figures> {
  const echo = `const {parentPort} = require('node:worker_threads');
    parentPort.on('message', (m) => parentPort.postMessage(m, m instanceof ArrayBuffer ? [m] : []));`;
  const worker = new Worker(echo, { eval: true });
  const trip = (message: unknown, transfer: ArrayBuffer[]): Promise<unknown> =>
    new Promise((resolve) => {
      worker.once('message', resolve);
      worker.postMessage(message, transfer);
    });
  // The buffer is as large as the state snapshot (frame) that the page receives for 1000 nodes,
  // with all optional data and a third of the nodes partitioned.
  let buffer = new ArrayBuffer(2 ** 21);
  const transferred: number[] = [];
  const cloned: number[] = [];
  const objects = Array.from({ length: 1000 }, (_, i) =>
    Object.fromEntries(FIELDS.map((f) => [f, i])),
  );
  for (let i = 0; i < 300; i++) {
    const before = now();
    buffer = (await trip(buffer, [buffer])) as ArrayBuffer;
    transferred.push(now() - before);
    if (i % 10 !== 0) continue;
    const start = now();
    await trip(objects, []);
    cloned.push(now() - start);
  }
  await worker.terminate();
  const transferMs = median(transferred);
  const cloneMs = median(cloned);
  return { transferMs, cloneMs, ratio: cloneMs / transferMs };
}

const FIELDS = Array.from({ length: 16 }, (_, i) => `field${i}`);

const MEASURE = 'tools/measure/measure.ts';

/** Measures the page's drawing time in a separate process, which drives a browser. */
function drawing(): Figures {
  return JSON.parse(String(execFileSync(process.execPath, [MEASURE, 'drawing']))) as Figures;
}

function compareWith(revision: string): number {
  const program = [MEASURE, 'benchmarks', revision, '60', 'settled'];
  return spawnSync(process.execPath, program, { stdio: 'inherit' }).status ?? 1;
}

function size(): Figures[] {
  const folder = 'dist/assets';
  if (!existsSync(folder)) return [{ file: 'dist is missing: npm run build', gzipKb: 0 }];
  return readdirSync(folder)
    .filter((name) => /\.(js|css)$/.test(name))
    .map((file) => ({ file, gzipKb: gzipSync(readFileSync(join(folder, file))).length / 1000 }));
}

const sectionsOf = (quick: boolean, port: number, days: number): Record<string, () => unknown> => ({
  idle: () => idle(quick),
  day: () => measureDays(quick ? 2 : 24 * days, cpuNow),
  large: () =>
    LARGE_CASES.flatMap((what) =>
      measureLarge(quick ? 100 : 500, what, cpuNow, () => collectedHeap() / 1e6),
    ),
  sentinels: () => sentinels(quick),
  reshard: () =>
    quick ? measureReshard(400, 100_000, cpuNow) : measureReshard(4_096, 1_000_000, cpuNow),
  traffic: () => [measureTraffic(cpuNow), ...(quick ? [] : [measureAddedShard(cpuNow)])],
  causes: () => [
    measureScenarios(cpuNow),
    ...(quick ? [15] : [15, 100]).map((masters) => measureLostShard(masters, cpuNow)),
  ],
  check: () => (quick ? [3] : [3, 50, 500]).flatMap((masters) => measureCheck(masters, now)),
  observer: () => [
    measureObserver(3, 2_000, quick ? 40 : 200, cpuNow),
    ...(quick ? [] : [measureObserver(500, 15_000, 1, cpuNow)]),
  ],
  rewrite: () => measureRewrite(quick ? 100_000 : 1_000_000, cpuNow),
  replication: () => [
    measureFullSync(quick ? 100_000 : 1_000_000, cpuNow),
    measureStream(1, quick ? 2 : 10, cpuNow),
    measureStream(100, quick ? 2 : 10, cpuNow),
  ],
  load,
  execution: () => measureExecution(cpuNow, quick ? 3 : 8),
  peers: () => measurePeers(cpuNow, quick ? 3 : 8),
  bridge: () => measureBridge(quick ? 10_000 : 50_000),
  real: async () => [await measureReal(6, 5_000, cpuNow), await measureReal(30, 5_000, cpuNow)],
  realSentinels: () => measureRealSentinels(cpuNow, port),
  realLoad: () => measureRealLoad(quick ? 20_000 : 100_000, now),
  complexity: () => measureComplexity(cpuNow, quick ? 100_000 : 1_000_000),
  streams: () => measureQueue(cpuNow, quick ? 100_000 : 1_000_000),
  scripts: () => measureScripts(cpuNow),
  memory: () => measureMemory(quick ? 100_000 : 1_000_000),
  checkpoint: () => measureCheckpoint(now),
  seek: () => seek(quick),
  frame: () => [
    measureFrame(3, 1, now),
    measureFrame(50, 3, now),
    ...(quick ? [] : [measureFrame(500, 1, now)]),
  ],
  crowd: () => measureLargeCluster(quick ? 100 : 500, cpuNow, codec),
  wall: workerBoundary,
  draw: drawing,
  size,
});

async function main(words: readonly string[]): Promise<number> {
  const values = Object.keys(sectionsOf(false, 0, 1));
  const options = readOptions(words, { ...SPECS, only: { kind: 'text', values } });
  if (typeof options['beside'] === 'string') return compareWith(options['beside']);
  const sections = sectionsOf(
    options['quick'] === true,
    Number(options['port'] ?? 0),
    Number(options['days'] ?? 1),
  );
  const results: Figures = {};
  for (const [name, measure] of Object.entries(sections)) {
    if (options['only'] !== undefined && options['only'] !== name) continue;
    results[name] = await measure();
    if (options['json'] !== true) print(name, results[name]);
  }
  if (options['json'] === true) console.log(JSON.stringify(results));
  return 0;
}

function print(name: string, result: unknown): void {
  console.log(`\n${name}`);
  console.table(Array.isArray(result) ? result.map(rounded) : [rounded(result as Figures)]);
}

function rounded(figures: Figures): Figures {
  const round = (value: unknown): unknown =>
    typeof value === 'number' ? Number(value.toPrecision(4)) : value;
  return Object.fromEntries(Object.entries(figures).map(([key, value]) => [key, round(value)]));
}

process.exitCode = await main(process.argv.slice(2));
