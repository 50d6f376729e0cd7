/**
 * `npm run measure -- NAME [arguments]` runs one measurement. This driver reads the arguments, and
 * afterwards closes everything that the measurement opened through its `Harness`.
 */
import { measureApplications } from './measureApplications.ts';
import { parseCommandLine, UsageError, type Specs } from '../../src/node/cli/arguments.mjs';
import { compareBenchmarks } from './compareBenchmarks.ts';
import { compareCheckpoints } from './compareCheckpoints.ts';
import { compareExplanations } from './compareExplanations.ts';
import { compareHistories } from './compareHistories.ts';
import { compareScenario } from './compareScenario.ts';
import { Harness } from './Harness.ts';
import { measureBullMq } from './measureBullMq.ts';
import { measureBusy } from './measureBusy.ts';
import { measureClassTable } from './measureClassTable.ts';
import { measureCompare } from './measureCompare.ts';
import { measureLargeCluster } from './measureLargeCluster.ts';
import { measurePlot } from './measurePlot.ts';
import { measureFirstLoad } from './measureFirstLoad.ts';
import { measureFrames } from './measureFrames.ts';
import { measureFigures } from './measureFigures.ts';
import { measureGuide } from './measureGuide.ts';
import { measureLesson } from './measureLesson.ts';
import { measureLoad } from './measureLoad.ts';
import { measureMemory } from './measureMemory.ts';
import { measurePaste } from './measurePaste.ts';
import { measureReactions } from './measureReactions.ts';
import { measureSaturated } from './measureSaturated.ts';
import { measureStart } from './measureStart.ts';
import { measureTest } from './measureTest.ts';
import { measureVideo } from './measureVideo.ts';
import { takeManualPictures } from './takeManualPictures.ts';
import { takeScreenshots } from './takeScreenshots.ts';

type Measurement = (harness: Harness, numbers: number[], parts: string[]) => Promise<void>;

/** Every argument other than REVISION, PART and FILE is a positive whole number. */
const MEASUREMENTS: readonly (readonly [usage: string, subject: string, run: Measurement])[] = [
  ['histories REVISION [SEEDS]', 'the events of random runs', compareHistories],
  ['explanations REVISION [FROM] [SEEDS]', 'causes and remedies found', compareExplanations],
  ['benchmarks REVISION [TURNS] [PART…]', "the engine's speed and memory", compareBenchmarks],
  ['checkpoints REVISION [MASTERS]', 'the CPU time of a checkpoint', compareCheckpoints],
  ['heal REVISION [MASTERS]', 'the CPU time after a partition heals', compareScenario('heal', 500)],
  ['runs REVISION [SEEDS]', 'the CPU time of an experiment', compareScenario('runs', 100)],
  ['start REVISION [TURNS]', 'the time of npm ci and npm start', measureStart],
  ['bullmq [TURNS] [REVISION]', 'BullMQ on the test library and on real servers', measureBullMq],
  ['applications', 'breaking each example, and playback of an application', measureApplications],
  ['first-load [VISITS] [REVISION]', 'the times of a first visit', measureFirstLoad],
  ['guide', 'loading and scrolling each chapter of the guide', measureGuide],
  ['figures', 'loading an answer, and an article with embedded figures', measureFigures],
  ['plot', 'the time until Many runs has a curve and a finding', measurePlot],
  ['test [FILE…]', 'the time until Test has its results for each folder', measureTest],
  ['class-table [STUDENTS]', "the time to replay a class's results", measureClassTable],
  ['lesson', "the time of a lesson's proposal, its steps and its link", measureLesson],
  ['video', 'the time and the memory that a video takes', measureVideo],
  ['reactions', 'the time from a key press to its effect', measureReactions],
  ['busy [REVISION] [PART…]', "the main thread's load in each view", measureBusy],
  ['frames [NODES…]', 'the time between frames during a failover', measureFrames],
  ['load', 'speed and frames under load, and adding a shard', measureLoad],
  ['saturated [TURNS] [REVISION]', 'the speed of three saturated masters', measureSaturated],
  ['compare', 'the time between frames in Compare', measureCompare],
  ['memory [HOURS…]', 'memory use during a simulated day', measureMemory],
  ['large-cluster [MASTERS] [SEEKS]', 'speed and memory with 1000 nodes', measureLargeCluster],
  [
    'paste [NODES]',
    'the simulated seconds in the 30 s after CLUSTER NODES is pasted',
    measurePaste,
  ],
  ['pictures [PART…]', "regenerates the manual's pictures", takeManualPictures],
  ['screenshots', "regenerates the README's animation", takeScreenshots],
];

const PAGE_SPECS: Specs = { page: { kind: 'text' }, port: { kind: 'number', max: 65_535 } };

const HELP = `npm run measure -- NAME [arguments]

${MEASUREMENTS.map(([usage, subject]) => `  ${usage.padEnd(38)}${subject}`).join('\n')}

REVISION is an earlier commit to compare with. The measurements of the page run in headless Chromium
and print lines of JSON. They accept --page FOLDER (default: dist) and --port N (default: PORT, or
any free port).`;

async function main([name, ...args]: readonly string[]): Promise<void> {
  if ([name, ...args].some((arg) => arg === '--help' || arg === '-h')) return console.log(HELP);
  const row = MEASUREMENTS.find(([usage]) => usage.split(' ')[0] === name);
  if (row === undefined) throw new UsageError(`unknown measurement ${name ?? '(none given)'}`);
  const [usage, , run] = row;
  const slots = usage.split(' ').slice(1);
  const needsRevision = slots[0] === 'REVISION';
  const argumentsMax = usage.endsWith('…]') ? Infinity : slots.length;
  const line = parseCommandLine(args, needsRevision ? {} : PAGE_SPECS, argumentsMax);
  const [revisions, parts, numbers]: [string[], string[], number[]] = [[], [], []];
  for (const [at, text] of line.positionals.entries()) {
    const slot = (slots[at] ?? slots.at(-1) ?? '').replaceAll(/\W/g, '');
    if (slot === 'REVISION') revisions.push(text);
    else if (slot === 'PART' || slot === 'FILE') parts.push(text);
    else if (/^[1-9]\d*$/.test(text)) numbers.push(Number(text));
    else throw new UsageError(`${slot} must be a positive whole number, not '${text}'`);
  }
  if (needsRevision && revisions.length === 0) throw new UsageError(`${name} needs a REVISION`);
  const harness = new Harness(revisions[0], line.options);
  try {
    await run(harness, numbers, parts);
  } finally {
    await harness.close();
  }
}

await main(process.argv.slice(2)).catch((thrown: unknown) => {
  console.error(thrown instanceof UsageError ? `${thrown.message}\n\n${HELP}` : thrown);
  // Code 1 is reserved for a measurement that found a regression.
  process.exitCode = 2;
});
