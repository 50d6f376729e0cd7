/** Applies the engine's own invariants (`src/simulator/engine/checkers`). */
import { checkElections } from '../../../src/simulator/engine/checkers/elections.ts';
import { type Finding, broken, excepted } from '../../../src/simulator/engine/checkers/Finding.ts';
import {
  checkConvergedInvariants,
  checkInvariants,
} from '../../../src/simulator/engine/checkers/invariants.ts';
import type { World } from '../../../src/simulator/engine/kernel/World.ts';
import { linkFaults } from '../../../src/simulator/engine/network/faults.ts';
import { openSlots } from '../../../src/simulator/engine/observers/openSlots.ts';
import { isSentinel } from '../../../src/model/protocol/deployment.ts';
import type { TimedInput } from '../../../src/model/protocol/WorldInput.ts';
import type { RecordedRun } from '../../screen/evidence/RecordedRun.ts';
import type { Judgement } from '../../screen/Judgement.ts';
import { FIX_CONSOLE } from '../draw/repair.ts';
import { type Checker, TICK_US } from './Checker.ts';

export const INVARIANTS_CHECKER: Checker = {
  onTick: ({ world, nowUs }) =>
    nowUs % (2 * TICK_US) === 0 ? judgeFindings('invariants', checkInvariants(world)) : [],
  onPause: (run) =>
    judgeFindings('invariants', [...checkInvariants(run.world), ...findWrongElections(run)]),
};

export const CONVERGENCE_CHECKER: Checker = {
  onPause: ({ world }, { stage }) =>
    stage === 'converged' && isRepaired(world)
      ? judgeFindings('convergence', [...checkConvergedInvariants(world), ...findOpenSlot(world)])
      : [],
};

/** An exception names a state from which real Redis does not recover either. */
function judgeFindings(kind: string, findings: readonly Finding[]): readonly Judgement[] {
  return [
    { kind, claim: '', why: null },
    ...findings.map(({ checker, exception, detail }) =>
      exception === null
        ? { kind: `${kind}.${checker}`, claim: '', why: detail }
        : { kind: `stuck.${exception}`, claim: detail, why: null },
    ),
  ];
}

function findWrongElections({ world, events, inputs, setup }: RecordedRun): readonly Finding[] {
  const sentinels = world.processes.filter(isSentinel);
  // The size of a majority changes when a Sentinel is added or removed.
  const isAdded = ({ input }: TimedInput): boolean =>
    input.type === 'process.add' && isSentinel(input.process);
  if (sentinels.some(({ isRemoved }) => isRemoved) || inputs.some(isAdded)) return [];
  const losesFiles =
    setup.supervision !== undefined ||
    inputs.some(({ input }) => input.type === 'node.restart' && input.files === 'lost');
  return checkElections(events, sentinels.length, losesFiles);
}

/** A reduced run may lack the input that undid one of its faults. */
function isRepaired(world: World): boolean {
  return (
    linkFaults(world).length + world.nodeFaults.length === 0 &&
    world.processes.every(({ state }) => state === 'running')
  );
}

/** `redis-cli --cluster fix` prints these words when it leaves a slot for the operator to resolve. */
const REFUSALS = [
  ['NOREPLICAS', 'tooFewReplicas'],
  ['unreachable masters is dangerous', 'goneMaster'],
  ['having different values', 'twoValues'],
  ['Target instance replied with error: OOM', 'fullTarget'],
] as const;

function findOpenSlot(world: World): readonly Finding[] {
  const [open] = openSlots(world);
  if (open === undefined) return [];
  const printed = world.trace.replies
    .flatMap(({ reply }) => (reply.console === FIX_CONSOLE ? reply.text : []))
    .join('');
  const detail = `slot ${open.slot} stays open: ${JSON.stringify(open.sides)}; fix printed: ${printed.slice(-500)}`;
  const refusal = REFUSALS.find(([words]) => printed.includes(words));
  return [refusal ? excepted('openSlots', refusal[1], detail) : broken('openSlots', detail)];
}
