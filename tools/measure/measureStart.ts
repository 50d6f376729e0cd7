/**
 * Times `npm ci && npm start` in fresh copies of HEAD and of an earlier commit, until the playground
 * answers. The commits take turns. Requires git and tar.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import { createInterface } from 'node:readline';
import { ROOT } from '../../bin/run.mjs';
import { must } from '../../src/model/base/assert.ts';
import { outputOf } from './earlierCheckout.ts';
import type { Harness } from './Harness.ts';
import { median, report } from './results.ts';

export async function measureStart({ revision }: Harness, [turns = 1]: number[]): Promise<void> {
  const [commit = '', earlierCommit = ''] = ['HEAD', revision].map((name) =>
    outputOf('git', ['rev-parse', '--short', `${name}^{commit}`], ROOT),
  );
  // Fill npm's cache, so that no timed installation waits for downloads.
  for (const name of [commit, earlierCommit])
    await inFreshCopy(name, async (folder) => install(folder, '--ignore-scripts'));
  const times: number[] = [];
  const earlierTimes: number[] = [];
  for (let turn = 0; turn < turns; turn++) {
    earlierTimes.push(await inFreshCopy(earlierCommit, timeStart));
    times.push(await inFreshCopy(commit, timeStart));
  }
  const [seconds = NaN, earlierSeconds = NaN] = [times, earlierTimes].map(median);
  const ratio = Number((seconds / earlierSeconds).toFixed(2));
  report({ commit, seconds, earlierCommit, earlierSeconds, ratio });
}

/** The copy is outside the project, so that it cannot find the project's packages. */
async function inFreshCopy<T>(commit: string, work: (folder: string) => Promise<T>): Promise<T> {
  const folder = mkdtempSync(join(tmpdir(), 'slotscope-start-'));
  try {
    outputOf('git', ['archive', '--output', join(folder, 'sources.tar'), commit], ROOT);
    outputOf('tar', ['-xf', 'sources.tar'], folder);
    return await work(folder);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function npmArguments(folder: string, ...args: readonly string[]): string[] {
  const npm = must(process.env['npm_execpath'], 'the measurement is started with npm run');
  return [npm, '--prefix', folder, ...args];
}

function install(folder: string, ...flags: readonly string[]): void {
  outputOf(process.execPath, npmArguments(folder, 'ci', ...flags), folder);
}

/** @returns the elapsed seconds */
async function timeStart(folder: string): Promise<number> {
  const startMs = performance.now();
  install(folder);
  const server = spawn(process.execPath, npmArguments(folder, 'start', '--', '--port', '0'), {
    cwd: folder,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const exited = once(server, 'exit');
  try {
    const url = await readAddress(server.stdout);
    const response = await fetch(url);
    if (!response.ok) throw new Error(`${url} answered with status ${response.status}`);
    await response.text();
    return Math.round((performance.now() - startMs) / 100) / 10;
  } finally {
    server.kill();
    await exited;
  }
}

async function readAddress(output: Readable): Promise<string> {
  for await (const line of createInterface(output)) {
    const url = /Slotscope is at (\S+)/.exec(line)?.[1];
    if (url !== undefined) return url;
  }
  throw new Error('npm start ended without printing an address');
}
