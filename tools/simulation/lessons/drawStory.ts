/** Draws the run from which a lesson is proposed: a run of the loop, a lab or a pasted deployment. */
import { looseReadings } from '../../../src/analysis/twin/deployment/looseReadings.ts';
import { readDeployments } from '../../../src/analysis/twin/deployment/readDeployments.ts';
import { twinOf } from '../../../src/analysis/twin/plan/twinOf.ts';
import { gather, NOTHING, withPlan } from '../../../src/analysis/twin/texts/gather.ts';
import { readTexts } from '../../../src/analysis/twin/texts/readTexts.ts';
import { must } from '../../../src/model/base/assert.ts';
import { SLOT_COUNT } from '../../../src/model/base/slotCount.ts';
import { SECOND_US } from '../../../src/model/base/timeUnits.ts';
import type { RunSetup } from '../../../src/model/protocol/RunSetup.ts';
import type { TimedInput, WorldInput } from '../../../src/model/protocol/WorldInput.ts';
import { ENGINE_KNOWLEDGE } from '../../../src/node/cli/check/engineKnowledge.ts';
import { drawRun } from '../draw/drawRun.ts';
import { below, chance, pick, randomSourceOf, type RandomSource } from '../RandomSource.ts';
import { listInputs, type RunPlan } from '../RunPlan.ts';
import type { RunFilter } from '../RunShape.ts';
import { isolateWithClient } from '../../../src/page/store/isolateWithClient.ts';

export interface DrawnStory {
  readonly source: 'drawn' | 'lab' | 'pasted' | 'stored';
  readonly setup: RunSetup;
  /** The inputs of each branch. The author ends on the last one. */
  readonly branches: readonly (readonly TimedInput[])[];
  /** How long each branch goes on after its last input. */
  readonly tailUs: number;
}

const PAGE_CONSOLES = 15;
const SOURCES = ['pasted', 'drawn', 'lab', 'drawn', 'drawn'] as const;

export async function drawStory(seed: number, filters: readonly RunFilter[]): Promise<DrawnStory> {
  const random = randomSourceOf({ seed }, 'story');
  const source = filters.length > 0 ? 'drawn' : (SOURCES[seed % SOURCES.length] ?? 'drawn');
  const tailUs = pick(random, [1_000, SECOND_US, 20 * SECOND_US]);
  const plan =
    source === 'pasted' ? null : drawRun(seed, source === 'lab' ? [{ needs: ['lab'] }] : filters);
  const setup = plan?.setup ?? { ...(await readPasted(drawPaste(random))), seed };
  const all = plan === null ? drawFault(random, setup, 5 * SECOND_US) : listInputs(plan);
  const hasBranch = setup.processes.length > 0 && chance(random, 50);
  // Only a short story leaves room for the steps of another branch.
  const most = hasBranch ? Math.min(all.length, 2) : all.length;
  const kept = chance(random, 40) ? most : 1 + below(random, most);
  const inputs = all.slice(0, kept).map(({ atUs, input, continuesAction }) => ({
    atUs,
    input: asPageGivesIt(input),
    ...(continuesAction && { continuesAction }),
  }));
  if (!hasBranch || inputs.length === 0) return { source, setup, branches: [inputs], tailUs };
  const forkUs = pick(random, inputs).atUs;
  const other = [
    ...inputs.filter(({ atUs }) => atUs < forkUs),
    ...drawFault(random, setup, forkUs),
  ];
  return {
    source,
    setup,
    branches: chance(random, 50) ? [inputs, other] : [other, inputs],
    tailUs,
  };
}

/** The story of a stored run, which has one branch. */
export function storyOf(plan: RunPlan): DrawnStory {
  return { source: 'stored', setup: plan.setup, branches: [listInputs(plan)], tailUs: SECOND_US };
}

/** The loop gives its commands more consoles than the page has, and may put a node on both sides of a fault. */
function asPageGivesIt(input: WorldInput): WorldInput {
  const isOfMessage = input.type === 'message.lose' || input.type === 'message.delay';
  if (isOfMessage && input.from.some((node) => input.to.includes(node))) {
    const from = input.from.slice(-1);
    return { ...input, from, to: input.to.filter((node) => !from.includes(node)) };
  }
  return 'console' in input ? { ...input, console: input.console % PAGE_CONSOLES } : input;
}

/** Draws a fault on one node, a typed write before or during it, and perhaps its end. */
function drawFault(random: RandomSource, setup: RunSetup, fromUs: number): TimedInput[] {
  const { processes, workload } = setup;
  const node = below(random, Math.min(3, processes.length));
  const to = [...processes.keys()].filter((one) => one !== node);
  const argv = ['SET', `lesson:${below(random, 9)}`, `value-${fromUs}`];
  const write: WorldInput = { type: 'console.command', console: 3, node, argv, follow: true };
  const [fault, heal] = pick<readonly [WorldInput, WorldInput]>(
    random,
    [
      [
        { type: 'node.kill', node },
        { type: 'node.restart', node, files: 'kept' },
      ],
      [
        { type: 'node.pause', node },
        { type: 'node.resume', node },
      ],
      [
        { type: 'link.cut', from: [node], to, ways: 'both', clients: false },
        { type: 'link.heal', fault: 'all' },
      ],
    ].filter(([one]) => one?.type !== 'link.cut' || to.length > 0) as [WorldInput, WorldInput][],
  );
  const [first, second] = fault.type === 'link.cut' ? [fault, write] : [write, fault];
  const action = (chance(random, 50) && isolateWithClient([first], workload)) || [first];
  return [
    ...action.map((input, at): TimedInput => ({
      atUs: fromUs,
      input,
      ...(at > 0 && { continuesAction: true }),
    })),
    { atUs: fromUs + SECOND_US / 10, input: second },
    ...(chance(random, 70)
      ? [{ atUs: fromUs + (1 + below(random, 45)) * SECOND_US, input: heal }]
      : []),
  ];
}

/** Returns a Compose file with Sentinels, or the reply to CLUSTER NODES. */
function drawPaste(random: RandomSource): { readonly name: string; readonly text: string } {
  if (chance(random, 50)) {
    const sentinel = `
    image: bitnami/redis-sentinel:7.2
    environment: [REDIS_MASTER_HOST=store, REDIS_SENTINEL_DOWN_AFTER_MILLISECONDS=${pick(random, [2_000, 10_000])}]`;
    const text = `services:
  store:
    image: redis:7.2
  replica:
    image: redis:7.2
    command: redis-server --replicaof store 6379
${['s1', 's2', 's3'].map((name) => `  ${name}:${sentinel}\n`).join('')}`;
    return { name: 'compose.yml', text };
  }
  const masters = 3 + below(random, 3);
  const idOf = (node: number): string => (node + 1).toString(16).repeat(40);
  const slotOf = (master: number): number => Math.floor((master * SLOT_COUNT) / masters);
  const lines = Array.from({ length: masters + 1 + below(random, masters) }, (_, node) => {
    const master = node % masters;
    const isMaster = node < masters;
    const role = isMaster ? `${node === 0 ? 'myself,' : ''}master -` : `slave ${idOf(master)}`;
    const slots = isMaster ? ` ${slotOf(master)}-${slotOf(master + 1) - 1}` : '';
    return `${idOf(node)} 10.0.0.${node + 1}:6379@16379 ${role} 0 1700000000000 ${master + 1} connected${slots}\n`;
  });
  return { name: 'CLUSTER NODES', text: lines.join('') };
}

async function readPasted({ name, text }: ReturnType<typeof drawPaste>): Promise<RunSetup> {
  const file = { name, text, readings: await readTexts(text, ENGINE_KNOWLEDGE) };
  const read = await readDeployments([file], ENGINE_KNOWLEDGE);
  const [deployment] = read.deployments;
  const gathered = looseReadings(file, read).reduce(
    (all, reading) => gather(all, name, reading),
    deployment ? withPlan(NOTHING, deployment.plan) : NOTHING,
  );
  return must(twinOf(gathered), 'the pasted text describes a deployment').setup;
}
