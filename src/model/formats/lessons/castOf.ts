/**
 * The state of a lesson at its first question, which a thumbnail or a link preview shows.
 * Later steps are left out, because they reveal the answer.
 */
import { SECOND_US } from '../../base/timeUnits.ts';
import type { ProcessSetup, RunSetup } from '../../protocol/RunSetup.ts';
import type { WorldInput } from '../../protocol/WorldInput.ts';
import { NodeDirectory } from '../faults/NodeDirectory.ts';
import { readAction, readScript } from '../faults/readFaults.ts';
import { reading } from '../InputError.ts';
import type { Lesson, LessonWorld } from './Lesson.ts';
import { setupOf } from './setupOf.ts';
import type { LabChallenge } from './Challenge.ts';

export interface Premise {
  readonly world: LessonWorld;
  readonly setup: RunSetup;
  /** The faults and commands that lead to the question, in order. */
  readonly inputs: readonly WorldInput[];
}

const FATES = {
  'node.kill': 'killed',
  'node.shutdown': 'killed',
  'node.stop': 'killed',
  'host.powerCut': 'poweredOff',
  'node.pause': 'paused',
  'node.restart': 'restarted',
  'host.powerOn': 'restarted',
  'pod.delete': 'restarted',
  'rollout.start': 'restarted',
  'link.cut': 'cut',
  'link.slow': 'delayed',
  'link.lossy': 'delayed',
  'message.delay': 'delayed',
  'message.lose': 'delayed',
  'replica.slow': 'delayed',
} as const satisfies Partial<Record<WorldInput['type'], string>>;

export type Fate = (typeof FATES)[keyof typeof FATES];

/** A node in a picture of a lesson. */
export interface Actor extends ProcessSetup {
  readonly isMaster: boolean;
  /** The last fault of the premise that affects the node. */
  readonly fate: Fate | null;
}

/** Returns how a picture marks a type of input, or null if it has no mark. */
export function fateOf(type: string): Fate | null {
  return Object.hasOwn(FATES, type) ? FATES[type as keyof typeof FATES] : null;
}

export function isStopped(fate: Fate | null): boolean {
  return fate === 'killed' || fate === 'poweredOff';
}

/** The servers of each shard, in the order of the shards. */
export function lanesOf(cast: readonly Actor[]): readonly (readonly Actor[])[] {
  const lanes: Actor[][] = [];
  for (const actor of cast) if (actor.shard >= 0) (lanes[actor.shard] ??= []).push(actor);
  return lanes.filter(({ length }) => length > 0);
}

/** A lab is pictured as the deployment that the learner will build. */
function premiseOfLab({ goals }: LabChallenge): Premise {
  const most = (field: 'shards' | 'replicasPerMaster' | 'sentinels'): number =>
    Math.max(...goals.map(({ state }) => state[field] ?? 0));
  const count = most('sentinels');
  const world = {
    kind: most('shards') > 0 ? 'cluster' : count > 0 ? 'watched' : 'plain',
    masters: Math.max(1, most('shards')),
    replicas: most('replicasPerMaster'),
    sentinels: { count },
  };
  return { world, setup: setupOf({ name: '', world }), inputs: [] };
}

export function premiseOf(lesson: Lesson): Premise {
  if (lesson.challenge?.level === 'lab') return premiseOfLab(lesson.challenge);
  const asked = lesson.steps.findIndex(({ prediction }) => prediction);
  const told = lesson.steps.slice(0, Math.max(0, asked) + 1);
  const steps = told.slice(
    Math.max(
      0,
      told.findLastIndex(({ again }) => again),
    ),
  );
  const changes = steps[0]?.again ? steps[0].world : undefined;
  const setup = setupOf(lesson, changes);
  const directory = new NodeDirectory(setup);
  const script = reading(() => readScript(steps[0]?.again ?? lesson.script ?? [], directory));
  const earlier = script.ok ? script.value : [];
  // If a step offers several actions, showing one of them would suggest which is right.
  const lines = steps.flatMap(({ actions = [] }) =>
    actions.length === 1 ? (actions[0]?.commands ?? []) : [],
  );
  const actions = reading(() => lines.flatMap((line) => readAction(line, directory)));
  const inputs = [
    ...earlier.filter(({ atUs }) => atUs <= lesson.opensAtS * SECOND_US),
    ...(actions.ok ? actions.value : []),
  ].map(({ input }) => input);
  // The script of a *Fix it* challenge is the cause that the learner has to find.
  const isVisible = ({ type }: WorldInput): boolean =>
    lesson.challenge?.level !== 'fix' || isStopped(fateOf(type)) || fateOf(type) === 'restarted';
  return { world: { ...lesson.world, ...changes }, setup, inputs: inputs.filter(isVisible) };
}

/** Lists the nodes of a premise: each master with its replicas, then the Sentinels. */
export function castOf({
  setup,
  inputs,
}: Pick<Premise, 'inputs'> & { readonly setup: Pick<RunSetup, 'processes'> }): readonly Actor[] {
  const fates = new Map<number, Fate>();
  for (const input of inputs) {
    const fate = fateOf(input.type);
    if (fate !== null) for (const node of affectedBy(input, setup)) fates.set(node, fate);
  }
  const place = (shard: number): number => (shard < 0 ? Infinity : shard);
  return setup.processes
    .map((node, at) => ({
      ...node,
      isMaster: node.shard >= 0 && !node.name.includes('/'),
      fate: fates.get(at) ?? null,
    }))
    .toSorted((a, b) => (a.shard === b.shard ? 0 : place(a.shard) - place(b.shard)));
}

/** A network fault is marked on the smaller side, or on the receiver if the sides are equal. */
function affectedBy(
  input: WorldInput,
  { processes }: Pick<RunSetup, 'processes'>,
): readonly number[] {
  if ('from' in input) {
    const isCut = input.type === 'link.cut';
    const [first, second] = isCut ? [input.from, input.to] : [input.to, input.from];
    return second.length > 0 && second.length < first.length ? second : first;
  }
  return 'node' in input && typeof input.node === 'number' ? [input.node] : [...processes.keys()];
}
