/** `npm run sim`, the simulation loop. docs/reference/simulation-loop.md describes its flags. */
import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { Worker, isMainThread, parentPort, workerData } from 'node:worker_threads';
import { type OptionSpec, type Options, readOptions } from '../src/node/cli/arguments.mjs';
import { SERVER_NAMES } from '../src/model/protocol/servers/serverNames.ts';
import { loadQuickJsInNode } from '../src/simulator/quickjs/loadQuickJsInNode.ts';
import { startWords } from './screen/startWords.ts';
import { type RunResult, checkRun, describeFailure } from './simulation/checkRun.ts';
import { type DrawnRun, drawRun } from './simulation/draw/drawRun.ts';
import { drawShape } from './simulation/draw/drawShape.ts';
import { FLAG_FILTERS, readFilters } from './simulation/filters.ts';
import { replayLesson } from './simulation/lessons/replayLesson.ts';
import { runLessonLoop } from './simulation/lessons/runLessonLoop.ts';
import { type Reduced, reduceRun } from './simulation/reduceRun.ts';
import {
  type Regression,
  formatRegression,
  listUnreached,
  readRegression,
} from './simulation/Regression.ts';
import { listInputs } from './simulation/RunPlan.ts';
import type { RunShape } from './simulation/RunShape.ts';
import { Tally } from './simulation/Tally.ts';
import '../src/simulator/engine/lua.ts';

const SPECS: Readonly<Record<string, OptionSpec>> = {
  seconds: { kind: 'number', min: 1, max: 1e6 },
  seeds: { kind: 'number', min: 1, max: 1e6 },
  from: { kind: 'number', min: 0, max: 4e9 },
  seed: { kind: 'number', min: 0, max: 4e9 },
  replay: { kind: 'text' },
  threads: { kind: 'number', min: 1, max: 64 },
  'no-reduce': { kind: 'flag' },
  lesson: { kind: 'flag' },
  sentences: { kind: 'text' },
  server: { kind: 'text', values: SERVER_NAMES },
  ...Object.fromEntries(Object.keys(FLAG_FILTERS).map((name) => [name, { kind: 'flag' }])),
};
const DEFAULT_SECONDS = 60;
const DEFAULT_SEEDS = 100;
const FAILURES_SHOWN = 4;
const FAILURES_FOLDER = '.build/sim';

interface SeedReport {
  /** Null if the engine threw an exception while the run was drawn. */
  readonly checked: { readonly shape: RunShape; readonly result: RunResult } | null;
  readonly lines: readonly string[];
}

/** Without a choice of seeds or of runs, the loop tries fresh seeds for a minute. */
function readRange(options: Options): { from: number; seeds: number; limitS: number } {
  if ('seed' in options) return { from: Number(options['seed']), seeds: 1, limitS: Infinity };
  const isChosen = 'seeds' in options || 'from' in options || readFilters(options).size > 0;
  const isTimed = 'seconds' in options || !isChosen;
  return {
    from: Number(options['from'] ?? (isTimed ? randomInt(1e9) : 1)),
    seeds: Number(options['seeds'] ?? (isTimed ? Infinity : DEFAULT_SEEDS)),
    limitS: Number(options['seconds'] ?? (isTimed ? DEFAULT_SECONDS : Infinity)),
  };
}

async function runLoop(options: Options): Promise<number> {
  const filters = readFilters(options);
  if (drawShape(0, [...filters.values()]) === null) {
    console.error(`no run matches all of these flags: ${[...filters.keys()].join(' ')}`);
    return 2;
  }
  const { from, seeds, limitS } = readRange(options);
  if (limitS < Infinity) console.log(`Trying seeds from ${from} for ${limitS} s.`);
  if (options['lesson'] === true) {
    const flags = ['--lesson', ...filters.keys()].join(' ');
    return runLessonLoop({ from, seeds, limitS }, [...filters.values()], flags);
  }
  const endMs = performance.now() + limitS * 1_000;
  const tally = new Tally();
  let next = from;
  const work = async (): Promise<void> => {
    const worker = new Worker(import.meta.filename, {
      workerData: options,
      resourceLimits: { maxYoungGenerationSizeMb: 192 },
    });
    while (next < from + seeds && performance.now() < endMs) {
      worker.postMessage(next++);
      const [{ checked, lines }] = (await once(worker, 'message')) as [SeedReport];
      if (checked === null) tally.failed++;
      else tally.add(checked.shape, checked.result);
      for (const line of lines) console.log(line);
    }
    await worker.terminate();
  };
  await Promise.all(
    Array.from(
      { length: Math.min(seeds, Number(options['threads'] ?? availableParallelism())) },
      work,
    ),
  );
  if ('sentences' in options) writeFileSync(String(options['sentences']), tally.formatSentences());
  console.log(`seeds: ${commandOf(`--from ${from} --seeds ${next - from}`, options)}`);
  console.log(tally.summarize().join('\n'));
  return tally.failed > 0 ? 1 : 0;
}

function commandOf(seeds: string, options: Options): string {
  return ['npm run sim --', seeds, ...readFilters(options).keys()].join(' ');
}

function runSeed(seed: number, options: Options): SeedReport {
  const heading = `seed ${seed} FAILED, repeat it with: ${commandOf(`--seed ${seed}`, options)}`;
  let plan: DrawnRun;
  try {
    plan = drawRun(seed, [...readFilters(options).values()]);
  } catch (error) {
    return { checked: null, lines: [heading, `  ${(error as Error).stack}`] };
  }
  const lines: string[] = [];
  const result = checkRun(plan, 'seed' in options ? (line) => lines.push(line) : undefined);
  const [failure] = result.failures;
  if (failure !== undefined) {
    const { mode, server, workload, features } = plan.shape;
    const details = [
      [mode, server, workload, ...features].join(', '),
      ...result.failures.slice(0, FAILURES_SHOWN).map(describeFailure),
      saveFailure(seed, options['no-reduce'] ? { plan, failure } : reduceRun(plan, failure)),
    ];
    lines.push(heading, ...details.map((line) => `  ${line}`));
  }
  return { checked: { shape: plan.shape, result }, lines };
}

function saveFailure(seed: number, { plan, failure }: Reduced): string {
  const path = `${FAILURES_FOLDER}/${seed}.json`;
  mkdirSync(FAILURES_FOLDER, { recursive: true });
  writeFileSync(
    path,
    formatRegression({ ...plan, bug: describeFailure(failure), reaches: failure.situations }),
  );
  return `${path} repeats it with ${listInputs(plan).length} inputs. After the fix, move it to test/simulation/regressions.`;
}

async function replay(path: string, asLesson: boolean): Promise<number> {
  let regression: Regression;
  try {
    regression = readRegression(path);
  } catch (error) {
    console.error(`cannot read ${path}: ${(error as Error).message}`);
    return 2;
  }
  const problems = asLesson ? await replayLesson(regression, console.log) : replayRun(regression);
  console.log(
    [...problems, problems.length === 0 ? '1 passed, 0 failed' : '0 passed, 1 failed'].join('\n'),
  );
  return problems.length === 0 ? 0 : 1;
}

function replayRun(regression: Regression): readonly string[] {
  const result = checkRun(regression, console.log);
  return [
    ...result.failures.map(describeFailure),
    ...listUnreached(regression, result).map((name) => `not reached: ${name}`),
  ];
}

await Promise.all([startWords(), loadQuickJsInNode()]);
if (isMainThread) {
  const options = readOptions(process.argv.slice(2), SPECS);
  process.exitCode =
    'replay' in options
      ? await replay(String(options['replay']), options['lesson'] === true)
      : await runLoop(options);
} else
  parentPort?.on('message', (seed: number) => parentPort?.postMessage(runSeed(seed, workerData)));
