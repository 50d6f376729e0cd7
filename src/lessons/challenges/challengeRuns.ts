/** Builds the runs of a challenge: the learner's own run, and the experiment that tests a design. */
import { SECOND_US } from '../../base/timeUnits.ts';
import { NodeDirectory } from '../../formats/faults/NodeDirectory.ts';
import { readScript } from '../../formats/faults/readFaults.ts';
import { reading } from '../../formats/InputError.ts';
import {
  DEFAULT_SETTLES_S,
  type ActionChallenge,
  type Actions,
  type Design,
  type DesignChallenge,
  type DesignGoal,
} from '../../formats/lessons/Challenge.ts';
import type { Lesson } from '../../formats/lessons/Lesson.ts';
import { setupOf } from '../../formats/lessons/setupOf.ts';
import { metricKeyOf } from '../../formats/questions/metrics.ts';
import type { Question } from '../../formats/questions/Question.ts';
import type { RunPosition } from '../../protocol/messages.ts';
import type { NodeIndex } from '../../protocol/WorldInput.ts';

const SEEDS = 20;

export function opensAtUs({ opensAtS }: Lesson): number {
  return Math.round(opensAtS * SECOND_US);
}

export function settlesS(challenge: ActionChallenge): number {
  return challenge.settlesS ?? DEFAULT_SETTLES_S;
}

/**
 * Returns the run on which the learner's actions are judged: the lesson's script and the actions,
 * up to the time at which the goals are evaluated.
 */
export function checkedRun(
  lesson: Lesson,
  challenge: ActionChallenge,
  seed: number,
  { inputs, checkedAtUs }: Actions,
): RunPosition {
  const setup = setupOf(lesson, {}, seed);
  const script = readScript(lesson.script ?? [], new NodeDirectory(setup));
  const atUs = checkedAtUs + settlesUs(challenge);
  return { setup, inputs: [...script, ...inputs], atUs };
}

/**
 * Continues a checked run with the faults of a goal.
 *
 * @param masters the running masters at the end of the checked run
 * @returns null if a fault refers to the master of a shard that has none
 */
export function testedRun(
  { setup, inputs, atUs }: RunPosition,
  challenge: ActionChallenge,
  faults: readonly string[],
  masters: readonly NodeIndex[],
): RunPosition | null {
  const directory = NodeDirectory.after(
    setup,
    inputs.map(({ input }) => input),
  );
  directory.masters = masters;
  const read = reading(() => readScript(faults, directory));
  if (!read.ok) return null;
  const later = read.value.map((one) => ({ ...one, atUs: atUs + one.atUs }));
  return { setup, inputs: [...inputs, ...later], atUs: atUs + settlesUs(challenge) };
}

function settlesUs(challenge: ActionChallenge): number {
  return Math.round(settlesS(challenge) * SECOND_US);
}

export function isDesignOf({ decisions }: DesignChallenge, { options }: Design): boolean {
  const isOffered = decisions.every((one, at) => one.options[options[at] ?? -1] !== undefined);
  return isOffered && options.length === decisions.length;
}

export function countChanges({ options }: Design): number {
  return options.filter((option) => option > 0).length;
}

export function firstDesign({ decisions }: DesignChallenge): Design {
  return { options: decisions.map(() => 0) };
}

/**
 * Returns the experiment that tests a design. Its seeds are the same for every learner, so a design
 * has one verdict. Goals with the same faults share their runs.
 */
export function designQuestion(
  lesson: Lesson,
  challenge: DesignChallenge,
  { options }: Design,
): Question {
  const { decisions, goals, settings = '', seeds = SEEDS } = challenge;
  const lists = [...new Set(goals.map(faultsOf))];
  const cases = lists.map((list) => {
    const own = goals.filter((goal) => faultsOf(goal) === list);
    const figures = [...new Set(own.map(({ metric }) => metricKeyOf(metric)))];
    return { name: '', faults: own[0]?.faults ?? [], figures };
  });
  const must = goals.map((goal) => ({
    figure: metricKeyOf(goal.metric),
    atMost: goal.atMost,
    percent: 100,
    case: lists.indexOf(faultsOf(goal)),
  }));
  const choices = [decisions.map((one, at) => one.options[options[at] ?? 0]).join('; ')];
  const setup = setupOf(lesson);
  return { setup, given: settings, choices, cases, must, seeds, firstSeed: 1, worst: 0 };
}

function faultsOf({ faults }: DesignGoal): string {
  return faults.join('\n');
}
