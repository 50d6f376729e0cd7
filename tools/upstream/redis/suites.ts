/** Installs the adapters in a copy of Redis's tests, and lists the test files with their bridges. */
import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import type { TestFileRun } from '../runTestFile.ts';

export interface TestFile extends Pick<TestFileRun, 'script' | 'bridgeFlags'> {
  readonly suite: string;
  readonly name: string;
}

const REPLICATION_FILES = /^(replication|psync2|failover|block-repl|shutdown)/;
const REPLICATION_NODES = '12';
const LOAD_GENERATORS = ['gen_write_load', 'bg_complex_data', 'bg_block_op'];
/** The directives of tests/assets/default.conf that the simulated nodes take over. */
const TEST_DIRECTIVES =
  /^(save|loglevel|notify-keyspace-events|latency-monitor-threshold|propagation-error-behavior|shutdown-on-sigterm) .*/gm;
const SHARED_DIRECTIVES = [
  'enable-debug-command yes',
  'enable-protected-configs yes',
  'repl-diskless-sync-delay 0',
  'maxmemory 0',
];
const DEPLOYMENTS = {
  sentinel: ['--mode', 'sentinel', '--replicas', '4', '--sentinels', '5'],
  cluster: ['--empty', '20', '--config', 'appendonly=yes', '--node-timeout', '15000'],
};
/** These files assume that little time passes between two commands, so only their sleeps move the clock. */
const MANUAL_CLOCK = ['05-slave-selection', '11-manual-takeover', '03-runtime-reconf'];

export function installAdapters(source: string, folder: string): void {
  const tests = join(folder, 'tests');
  cpSync(join(source, 'tests'), tests, { recursive: true, dereference: true });
  for (const path of ['src', 'tests/tmp', 'tests/cluster/tmp', 'tests/sentinel/tmp'])
    mkdirSync(join(folder, path), { recursive: true });
  for (const program of ['redis-cli', 'redis-benchmark'])
    symlinkSync(
      execFileSync('which', [program], { encoding: 'utf8' }).trim(),
      join(folder, 'src', program),
    );
  for (const suite of Object.keys(DEPLOYMENTS))
    edit(join(tests, suite, 'run.tcl'), /^(?=proc main )/m, sourceLine('instances'));
  for (const name of LOAD_GENERATORS)
    edit(join(tests, 'helpers', `${name}.tcl`), /^(?=proc )/m, sourceLine('throttle'));
  const helper = join(tests, 'test_helper.tcl');
  edit(helper, /^# parse arguments.*?(?=^proc attach_to_replication_stream)/ms, '');
  edit(helper, /^# With the parallel.*/ms, sourceLine('replication'));
}

function sourceLine(adapter: string): string {
  return `source {${resolve('tools/upstream/redis', `${adapter}.tcl`)}}\n`;
}

/** Fails if the pattern is missing, so that a suite never runs without the guards. */
function edit(path: string, pattern: RegExp, replacement: string): void {
  const text = readFileSync(path, 'utf8');
  if (!pattern.test(text)) throw new Error(`Cannot install the adapter in ${path}.`);
  writeFileSync(
    path,
    text.replace(pattern, () => replacement),
  );
}

export function listTestFiles(source: string): TestFile[] {
  const namesIn = (path: string): string[] =>
    readdirSync(join(source, 'tests', path))
      .filter((file) => file.endsWith('.tcl'))
      .map((file) => basename(file, '.tcl'));
  const defaults = readFileSync(join(source, 'tests/assets/default.conf'), 'utf8');
  const standalone = ['--mode', 'standalone', '--masters', REPLICATION_NODES];
  const replication = namesIn('integration')
    .filter((name) => REPLICATION_FILES.test(name))
    .map((name) => ({
      suite: 'replication',
      name,
      script: ['tests/test_helper.tcl', `tests/integration/${name}.tcl`, REPLICATION_NODES],
      bridgeFlags: [...standalone, ...configFlags(defaults.match(TEST_DIRECTIVES) ?? [])],
    }));
  const others = Object.entries(DEPLOYMENTS).flatMap(([suite, flags]) =>
    namesIn(`${suite}/tests`).map((name) => ({
      suite,
      name,
      script: [`tests/${suite}/run.tcl`, '--single', `${name}.tcl`],
      bridgeFlags: [
        ...flags,
        ...configFlags([]),
        ...(MANUAL_CLOCK.includes(name) ? ['--clock', 'manual'] : []),
      ],
    })),
  );
  return [...replication, ...others];
}

function configFlags(directives: readonly string[]): string[] {
  return [...SHARED_DIRECTIVES, ...directives].flatMap((line) => [
    '--config',
    line.replace(' ', '=').replace("''", ''),
  ]);
}
