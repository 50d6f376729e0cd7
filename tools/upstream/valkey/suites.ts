/** Prepares a copy of Valkey's tests, and describes how each of its files is run. */
import { cpSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import type { TestFileRun } from '../runTestFile.ts';

export interface TestFile extends Pick<TestFileRun, 'script' | 'bridgeFlags'> {
  readonly suite: 'Cluster' | 'Sentinel';
  readonly name: string;
}

const ADAPTERS = 'tools/upstream/valkey';

/** The directives that the suites' own configuration files set, and no memory limit. */
const COMMON_CONFIG = [
  'enable-debug-command=yes',
  'enable-protected-configs=yes',
  'repl-diskless-sync-delay=0',
  'save=',
  'maxmemory=0',
];
const CLUSTER_CONFIG = [
  ...COMMON_CONFIG,
  'loglevel=verbose',
  'notify-keyspace-events=KEA',
  'shutdown-on-sigterm=force',
  'latency-monitor-threshold=1',
];

/** Some files start single servers, alone or beside their cluster. */
const NODES_MIN = 6;
const SPARE_NODES = 2;

/** Copies the tests to `folder`, and makes their two runners load the adapters. */
export function copySuites(source: string, folder: string, cli: string): void {
  const tests = join(folder, 'tests');
  cpSync(join(source, 'tests'), tests, { recursive: true, dereference: true });
  for (const path of ['src', 'tests/tmp', 'tests/sentinel/tmp'])
    mkdirSync(join(folder, path), { recursive: true });
  symlinkSync(cli, join(folder, 'src/valkey-cli'));
  // The runners require this program to exist, but the guards never start it.
  writeFileSync(join(folder, 'src/valkey-server'), '', { mode: 0o755 });
  const load = (adapter: string): string => `\nsource {${resolve(ADAPTERS, adapter)}}\n`;
  const helper = readFileSync(join(tests, 'test_helper.tcl'), 'utf8');
  const definitions = [
    findPart(helper, /^.*?\n# parse arguments/s),
    findPart(helper, /\nproc attach_to_replication_stream.*?\n# With the parallel/s),
  ];
  writeFileSync(join(tests, 'main.tcl'), definitions.join('') + load('cluster.tcl'));
  const runner = readFileSync(join(tests, 'sentinel/run.tcl'), 'utf8');
  const start = findPart(runner, /^.*?\nsource \.\.\/instances\.tcl/s);
  const guarded = start + load('sentinel.tcl') + runner.slice(start.length);
  writeFileSync(join(tests, 'sentinel/run.tcl'), guarded);
}

function findPart(text: string, pattern: RegExp): string {
  const part = pattern.exec(text)?.[0];
  if (part === undefined) throw new Error('The adapter needs the test runners of Valkey 9.1.0.');
  return part;
}

export function listTestFiles(source: string): TestFile[] {
  const namesIn = (path: string): string[] =>
    readdirSync(join(source, path))
      .filter((file) => file.endsWith('.tcl'))
      .map((file) => basename(file, '.tcl'));
  return [
    ...namesIn('tests/unit/cluster').map((name) => clusterFile(source, name)),
    ...namesIn('tests/sentinel/tests').map(sentinelFile),
  ];
}

function clusterFile(source: string, name: string): TestFile {
  const path = `tests/unit/cluster/${name}.tcl`;
  const clusters = readFileSync(join(source, path), 'utf8').matchAll(
    /^\s*start_cluster (\d+) (\d+)/gm,
  );
  const sizes = [...clusters].map(([, masters, replicas]) => Number(masters) + Number(replicas));
  const nodes = Math.max(NODES_MIN, ...sizes) + SPARE_NODES;
  const bridgeFlags = flagsOf(`--empty ${nodes} --node-timeout 15000`, CLUSTER_CONFIG);
  return { suite: 'Cluster', name, script: ['tests/main.tcl', path], bridgeFlags };
}

function sentinelFile(name: string): TestFile {
  const script = ['tests/sentinel/run.tcl', '--single', name];
  const bridgeFlags = flagsOf('--mode sentinel --replicas 4 --sentinels 5', COMMON_CONFIG);
  // This file races against real time, and sometimes fails on a busy machine.
  if (name === '03-runtime-reconf') bridgeFlags.push('--clock', 'manual');
  return { suite: 'Sentinel', name, script, bridgeFlags };
}

function flagsOf(deployment: string, config: readonly string[]): string[] {
  return [...deployment.split(' '), ...config.flatMap((line) => ['--config', line])];
}
