/**
 * Runs the replication, Sentinel and Cluster tests of a Redis source tree against simulated nodes.
 * docs/reference/upstream-tests.md describes the method.
 */
import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { formatCounts, readResults, type SetAside, type TestResult } from '../results.ts';
import { buildBridge, runTestFile } from '../runTestFile.ts';
import { installAdapters, listTestFiles, type TestFile } from './suites.ts';

const USAGE =
  'Usage: npm run upstream:redis -- DIR [SUITE | SUITE/FILE ...] [--port FIRST] [--logs DIR]';
const FILE_TIMEOUT_MS = 1_800_000;
const SET_ASIDE: readonly SetAside[] = [
  { cause: 'real disk', pattern: /needs a real disk/ },
  { cause: 'real child process', pattern: /needs a real child process/ },
  { cause: 'signal handler', pattern: /replica can handle EINTR/ },
];

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    port: { type: 'string', default: '22000' },
    logs: { type: 'string', default: '.build/upstream' },
  },
});

function serverOf(source: string): string {
  const header = readFileSync(join(source, 'src/version.h'), 'utf8');
  return `redis-${/REDIS_VERSION "(\d+\.\d+)/.exec(header)?.[1] ?? 'unknown'}`;
}

function chooseFiles(files: TestFile[], wanted: readonly string[]): TestFile[] {
  if (wanted.length === 0) return files;
  return wanted.flatMap((word) => {
    const found = files.filter(({ suite, name }) => word === suite || word === `${suite}/${name}`);
    if (found.length === 0) throw new Error(`There is no suite or file ${word}.\n${USAGE}`);
    return found;
  });
}

async function runFile(server: string, folder: string, file: TestFile): Promise<TestResult[]> {
  const { suite, name, script, bridgeFlags } = file;
  const output = await runTestFile({
    folder,
    script,
    bridgeFlags: ['--server', server, '--seed', '1', ...bridgeFlags],
    firstPort: Number(values.port),
    timeoutMs: FILE_TIMEOUT_MS,
    logPath: join(values.logs, `${server}-${suite}-${name}.log`),
  });
  const results = readResults(name, output, SET_ASIDE);
  console.log(`${suite}/${name}: ${formatCounts(results).join(', ')}`);
  for (const { text, outcome } of results) if (outcome === 'failed') console.log(`  ${text}`);
  return results;
}

async function main([source, ...wanted]: readonly string[]): Promise<number> {
  if (source === undefined) {
    console.error(USAGE);
    return 2;
  }
  const server = serverOf(source);
  const files = chooseFiles(listTestFiles(source), wanted);
  const folder = mkdtempSync(join(tmpdir(), 'slotscope-upstream-'));
  const bySuite = new Map<string, TestResult[]>();
  try {
    installAdapters(source, folder);
    mkdirSync(values.logs, { recursive: true });
    buildBridge();
    for (const file of files) {
      const results = await runFile(server, folder, file);
      bySuite.set(file.suite, [...(bySuite.get(file.suite) ?? []), ...results]);
    }
  } finally {
    rmSync(folder, { recursive: true });
  }
  for (const [suite, results] of bySuite)
    console.log(`${server} ${suite}: ${formatCounts(results).join(', ')}`);
  return [...bySuite.values()].flat().some(({ outcome }) => outcome === 'failed') ? 1 : 0;
}

process.exitCode = await main(positionals);
