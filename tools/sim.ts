/**
 * `npm run sim -- --seeds 1000` runs random clusters under random faults and operator actions, and
 * checks every invariant.
 *
 * - `--from 5000` starts at another seed, and `--seed 42` runs one seed and prints its events.
 * - `--server valkey-9.1` runs any kind of run on another server.
 * - `--faults` omits the operator actions, and `--machines` replaces them with full or slow disks
 *   and clock jumps.
 * - `--strain` uses slow replicas and small backlogs.
 * - `--sentinels` uses standalone masters monitored by Sentinels.
 * - `--trees` uses manual replication changes and failovers.
 * - `--traffic` uses open-loop traffic and small servers, in all three modes.
 * - `--instances` adds client instances, their partitions and pauses, and lost replies.
 * - `--addresses` restarts nodes at new addresses.
 * - `--disks` cuts the power of servers with append-only files.
 * - `--settled` uses steady-state clusters of every size, and `--hundreds` only those of 100 to 300
 *   nodes.
 * - `--words` checks that the page's status headlines are true in random runs.
 * - `--screen` compares the headline, cards, timeline and buttons with the servers' own answers.
 *   `--sentences FILE` also writes the distinct sentences of those runs to a file, and
 *   `--generator` 1 or 2 draws the simpler runs that some regression seeds need.
 * - `--writes` compares the engine's record of lost writes with a test application's own record.
 * - `--availability` compares the availability observer with new clients that try every shard.
 * - `--supervised` adds a supervisor, its faults and rollouts to `--writes` or `--availability`.
 * - `--versions` makes nodes change their server in either of those checks.
 * - `--operations` adds, promotes and removes nodes and moves slots. Odd seeds also have faults.
 * - `--load` plants one cause, such as a hot key, and checks that the headline names it and no other.
 * - `--remedies` checks that the recommended remedy for a random incident loses no more writes than
 *   doing nothing or undoing the incident.
 *
 * A failure prints one command that reproduces it. The summary counts the states that real Redis
 * cannot recover from either, and the lost writes by reason.
 *
 * Further details of the flags:
 *
 * - On a newer server, the runs include graceful shutdowns and any atomic migrations that it has.
 *   `npm run paths` also takes `--server` and `--versions`.
 * - Where a run chooses its own servers, seeds from 10,000,000 on choose among all six. Lower seeds
 *   use Redis 7.0, Redis 8.8 and Valkey 9.1, so that regression seeds keep their runs. Without
 *   `--server`, the seeds of `--availability` use the servers in turn. `--screen` uses all six
 *   for any seed.
 * - With `--disks`, the writes that the fsync policy guarantees must survive.
 * - With `--settled`, some runs have faults in their first millisecond. One cluster in ten is
 *   large, and may lose a whole data centre.
 * - `--words` applies the checks of `--screen` to the headline in all the kinds of run listed
 *   before it. The headline and EXPLAIN must begin with any outage.
 * - `--versions` changes servers during crashes, and its clients send newer commands.
 * - `--remedies` uses small deployments of all three modes, with faults and wrong operator
 *   commands, and replays each remedy without the diagnosis. Add a failing seed to
 *   `test/tools/remedies/checkRemedy.slow.test.ts`.
 */
import { availableParallelism } from 'node:os';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';
import type { RunGenerator } from './screen/drawScreenRun.ts';
import { drawHeadlineRun } from './simulation/drawHeadlineRun.ts';
import { drawMoved, drawOperated } from './simulation/drawOperated.ts';
import { drawSwarm, type Swarm } from './simulation/drawSwarm.ts';
import { drawSentinels } from './simulation/drawSentinels.ts';
import { drawSettled } from './simulation/drawSettled.ts';
import { drawStrain } from './simulation/drawStrain.ts';
import { drawTraffic } from './simulation/drawTraffic.ts';
import { drawTrees } from './simulation/drawTrees.ts';
import { runDisks } from './simulation/runDisks.ts';
import { runDrawn, type SwarmResult } from './simulation/runSwarm.ts';
import { SwarmTally } from './simulation/SwarmTally.ts';
import type { Tally } from './simulation/Tally.ts';
import { onServer } from './simulation/onServer.ts';
import { SERVER_NAMES, type ServerName } from '../src/protocol/servers/serverNames.ts';
import { readOptions, type OptionSpec } from '../src/cli/arguments.mjs';
import { checkWords, type WordsResult } from './screen/checkWords.ts';
import { WordsTally } from './screen/WordsTally.ts';
import { withNewerFeatures } from './simulation/withNewerFeatures.ts';
import type { Extras } from './simulation/withVersions.ts';
import { checkWrites, type WritesResult } from './writes/checkWrites.ts';
import { WritesTally } from './writes/WritesTally.ts';
import { checkRemedy, type RemedyCheck } from './remedies/checkRemedy.ts';
import { checkOperations, type OperationsResult } from './operations/checkOperations.ts';
import { OperationsTally } from './operations/OperationsTally.ts';
import { RemediesTally } from './remedies/RemediesTally.ts';
import { AvailabilityTally } from './availability/AvailabilityTally.ts';
import { checkAvailability, type AvailabilityResult } from './availability/checkAvailability.ts';
import { drawAvailabilityRun } from './availability/drawAvailabilityRun.ts';
import { checkScreen, type ScreenResult } from './screen/checkScreen.ts';
import { ScreenTally } from './screen/ScreenTally.ts';
import { startWords } from './screen/startWords.ts';
import { checkLoad, type LoadResult } from './load/checkLoad.ts';
import { LoadTally } from './load/LoadTally.ts';
import { drawInstances } from './simulation/drawInstances.ts';
import '../src/engine/lua.ts';

const SPECS: Readonly<Record<string, OptionSpec>> = {
  seeds: { kind: 'number', min: 1, max: 1e6 },
  from: { kind: 'number', min: 0, max: 4e9 },
  seed: { kind: 'number', min: 0, max: 4e9 },
  threads: { kind: 'number', min: 1, max: 64 },
  server: { kind: 'text', values: SERVER_NAMES },
  faults: { kind: 'flag' },
  machines: { kind: 'flag' },
  strain: { kind: 'flag' },
  sentinels: { kind: 'flag' },
  trees: { kind: 'flag' },
  instances: { kind: 'flag' },
  traffic: { kind: 'flag' },
  addresses: { kind: 'flag' },
  settled: { kind: 'flag' },
  hundreds: { kind: 'flag' },
  disks: { kind: 'flag' },
  words: { kind: 'flag' },
  screen: { kind: 'flag' },
  generator: { kind: 'number', min: 1, max: 3 },
  sentences: { kind: 'text' },
  writes: { kind: 'flag' },
  operations: { kind: 'flag' },
  load: { kind: 'flag' },
  remedies: { kind: 'flag' },
  availability: { kind: 'flag' },
  supervised: { kind: 'flag' },
  versions: { kind: 'flag' },
};
const SEEDS = 100;

/** The kinds of random run, keyed by the option that selects each. */
const SORTS = {
  operated: drawOperated,
  faults: (seed: number): Swarm => drawSwarm(seed),
  machines: (seed: number): Swarm => drawSwarm(seed, true),
  strain: drawStrain,
  sentinels: drawSentinels,
  trees: drawTrees,
  traffic: drawTraffic,
  instances: drawInstances,
  addresses: drawMoved,
  settled: (seed: number): Swarm => drawSettled(seed),
  hundreds: (seed: number): Swarm => drawSettled(seed, 'hundreds'),
};
const CHECKS = [
  'disks',
  'words',
  'screen',
  'writes',
  'remedies',
  'availability',
  'operations',
  'load',
] as const;
type Sort = keyof typeof SORTS | (typeof CHECKS)[number];
const NAMES: readonly Sort[] = [...(Object.keys(SORTS) as (keyof typeof SORTS)[]), ...CHECKS];

/** The options that decide which run a seed stands for. */
interface Kind extends Extras {
  readonly sort: Sort;
  readonly server: ServerName | undefined;
  readonly generator: RunGenerator | undefined;
  readonly sentencesFile: string | undefined;
}

interface Share {
  readonly from: number;
  readonly to: number;
  readonly step: number;
  readonly kind: Kind;
}

function main(words: readonly string[]): void {
  const options = readOptions(words, SPECS);
  const seed = options['seed'];
  const sort = NAMES.find((name) => options[name] === true) ?? 'operated';
  const server = options['server'] as ServerName | undefined;
  const isSupervised = options['supervised'] === true;
  const changesVersions = options['versions'] === true;
  const sentencesFile = options['sentences'] as string | undefined;
  const generator = options['generator'] as RunGenerator | undefined;
  const kind = { sort, server, generator, isSupervised, changesVersions, sentencesFile };
  if ((isSupervised || changesVersions) && sort !== 'writes' && sort !== 'availability') {
    console.error('--supervised and --versions need --writes or --availability');
    process.exitCode = 2;
    return;
  }
  if ((sentencesFile ?? generator) !== undefined && sort !== 'screen') {
    console.error('--sentences and --generator need --screen');
    process.exitCode = 2;
    return;
  }
  if (typeof seed === 'number') return printOneRun(seed, kind);
  const from = Number(options['from'] ?? 1);
  const seeds = Number(options['seeds'] ?? SEEDS);
  const threads = Math.min(Number(options['threads'] ?? availableParallelism()), seeds);
  const tally = tallyOf(kind);
  let running = threads;
  for (let thread = 0; thread < threads; thread++) {
    const share: Share = {
      from: from + thread,
      to: from + seeds,
      step: threads,
      kind,
    };
    const worker = new Worker(import.meta.filename, { workerData: share });
    worker.on('message', (result: Result) => {
      for (const line of tally.add(result)) console.log(line);
    });
    worker.on('error', (error) => {
      console.error(error);
      process.exitCode = 2;
    });
    worker.on('exit', () => {
      if (--running === 0) finish(tally);
    });
  }
}

type Result =
  | SwarmResult
  | WordsResult
  | ScreenResult
  | WritesResult
  | RemedyCheck
  | LoadResult
  | OperationsResult
  | AvailabilityResult;

function tallyOf(kind: Kind): Tally<Result> {
  const { sort, server, generator, isSupervised, changesVersions, sentencesFile } = kind;
  const flags =
    (sort === 'operated' ? '' : ` --${sort}`) +
    (server ? ` --server ${server}` : '') +
    (generator ? ` --generator ${generator}` : '') +
    (isSupervised ? ' --supervised' : '') +
    (changesVersions ? ' --versions' : '');
  if (sort === 'availability') return new AvailabilityTally(flags);
  if (sort === 'words') return new WordsTally(flags);
  if (sort === 'screen') return new ScreenTally(flags, sentencesFile);
  if (sort === 'operations') return new OperationsTally(flags);
  if (sort === 'load') return new LoadTally(flags);
  if (sort === 'remedies') return new RemediesTally(flags);
  return sort === 'writes' ? new WritesTally(flags) : new SwarmTally(flags);
}

function finish(tally: Tally<Result>): void {
  for (const line of tally.summary()) console.log(line);
  if (tally.failed > 0) process.exitCode ??= 1;
}

/** Runs one seed and prints its setup, inputs and findings. */
function printOneRun(seed: number, kind: Kind): void {
  const swarm = swarmOf(kind, seed);
  if (swarm !== null) {
    const { setup, inputs } = swarm;
    console.log(JSON.stringify(setup, null, 1));
    for (const { atUs, input } of inputs)
      console.log(`${(atUs / 1e6).toFixed(3)} s  ${JSON.stringify(input)}`);
  }
  const tally = tallyOf(kind);
  const result = runOne(seed, kind, (line) => console.log(line));
  if ('ledger' in result) console.log(JSON.stringify(result.ledger));
  for (const line of tally.add(result)) console.log(line);
  finish(tally);
}

/** The setup and inputs of a seed, or null if its kind of run chooses its inputs as it goes. */
function swarmOf({ sort, server, ...extras }: Kind, seed: number): Swarm | null {
  if (
    sort === 'disks' ||
    sort === 'screen' ||
    sort === 'writes' ||
    sort === 'remedies' ||
    sort === 'load' ||
    sort === 'operations'
  )
    return null;
  if (sort === 'words') return drawHeadlineRun(seed, server);
  return sort === 'availability'
    ? drawAvailabilityRun(seed, server, extras)
    : drawSort(sort, seed, server);
}

function runShare({ from, to, step, kind }: Share): void {
  for (let seed = from; seed < to; seed += step) parentPort?.postMessage(runOne(seed, kind));
}

function drawSort(sort: keyof typeof SORTS, seed: number, server: ServerName | undefined): Swarm {
  const draw: (seed: number, server?: ServerName) => Swarm = SORTS[sort];
  return withNewerFeatures(onServer(draw(seed, server), server));
}

function runOne(
  seed: number,
  { sort, server, generator, ...extras }: Kind,
  log?: (line: string) => void,
): Result {
  if (sort === 'availability') return checkAvailability(seed, server, extras);
  if (sort === 'words') return checkWords(seed, { server });
  if (sort === 'screen') return checkScreen(seed, { server, generator, log });
  if (sort === 'operations') return checkOperations(seed, server, log);
  if (sort === 'load') return checkLoad(seed, server, log);
  if (sort === 'remedies') return checkRemedy(seed, server, log);
  if (sort === 'writes') return checkWrites(seed, log, server, extras);
  return sort === 'disks'
    ? runDisks(seed, log, server)
    : runDrawn(drawSort(sort, seed, server), log);
}

await startWords();
if (isMainThread) main(process.argv.slice(2));
else runShare(workerData as Share);
