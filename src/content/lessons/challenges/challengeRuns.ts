/** Builds the runs of a challenge: the learner's own run, and the experiment that tests a design. */
import { isRecord } from '../../../model/base/isRecord.ts';
import { SECOND_US } from '../../../model/base/timeUnits.ts';
import { NodeDirectory } from '../../../model/formats/faults/NodeDirectory.ts';
import { readScript } from '../../../model/formats/faults/readFaults.ts';
import { reading } from '../../../model/formats/InputError.ts';
import {
  DEFAULT_SETTLES_S,
  type ActionChallenge,
  type Actions,
  type Design,
  type DesignChallenge,
  type DesignGoal,
  type LabChallenge,
  type Solution,
} from '../../../model/formats/lessons/Challenge.ts';
import type { Lesson } from '../../../model/formats/lessons/Lesson.ts';
import {
  deploymentOf,
  faultsForPlacement,
  settingsOf,
  sitesOfNodes,
} from '../../../model/formats/lessons/placement.ts';
import { setupOf } from '../../../model/formats/lessons/setupOf.ts';
import type { Question } from '../../../model/formats/questions/Question.ts';
import { withEngine11Rules } from '../../../model/formats/lessons/engine11Rules.ts';
import { labVersionOf } from '../../../model/protocol/labVersion.ts';
import type { RunPosition } from '../../../model/protocol/RunPosition.ts';
import type { NodeIndex, TimedInput } from '../../../model/protocol/WorldInput.ts';

const SEEDS = 20;
/** A lab's replay continues this long, so that a step still counts if another release reaches it later. */
const LAB_SETTLES_US = 60 * SECOND_US;

export function opensAtUs({ opensAtS }: Lesson): number {
  return Math.round(opensAtS * SECOND_US);
}

export function settlesS(challenge: ActionChallenge): number {
  return challenge.settlesS ?? DEFAULT_SETTLES_S;
}

/** Returns the lesson with the rules under which an attempt was begun. */
export function lessonFor(lesson: Lesson, solution: Solution): Lesson {
  return 'engine11Rules' in solution ? withEngine11Rules(lesson) : lesson;
}

/**
 * Returns the run on which the learner's actions are judged: the lesson's script and the actions,
 * up to the time at which the goals are evaluated.
 */
export function checkedRun(
  lesson: Lesson,
  challenge: ActionChallenge | LabChallenge,
  seed: number,
  actions: Actions,
): RunPosition {
  const { inputs, checkedAtUs } = actions;
  const setup = setupOf(lessonFor(lesson, actions), {}, seed);
  if (challenge.level === 'lab') {
    const text = challenge.prepare?.join('\n');
    const prepared: TimedInput[] = text
      ? [{ atUs: 0, input: { type: 'terminal.type', terminal: 1, text } }]
      : [];
    return {
      setup: { ...setup, ...labVersionOf(actions) },
      inputs: [...prepared, ...inputs],
      atUs: checkedAtUs + LAB_SETTLES_US,
    };
  }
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

export function isDesignOf(
  { decisions, movable = [] }: DesignChallenge,
  { options, moved = {} }: Design,
  { world: { sites = 1 } }: Lesson,
): boolean {
  const isMove = ([name, site]: [string, number]): boolean =>
    movable.includes(name) && Number.isInteger(site) && site >= 0 && site < sites;
  if (!isRecord(moved) || !Object.entries(moved).every(isMove)) return false;
  const isOffered = decisions.every((one, at) => one.options[options[at] ?? -1] !== undefined);
  return isOffered && options.length === decisions.length;
}

/** Counts the changed settings and the moved nodes. */
export function countChanges({ options, moved = {} }: Design): number {
  return options.filter((option) => option > 0).length + Object.keys(moved).length;
}

/** Moves a node to a site. A node that returns to its starting site no longer counts as moved. */
export function withMove(
  lesson: Lesson,
  challenge: DesignChallenge,
  { options, moved }: Design,
  [name, site]: readonly [name: string, site: number],
): Design {
  const others = Object.fromEntries(Object.entries(moved ?? {}).filter(([one]) => one !== name));
  const setup = deploymentOf(lesson, challenge, { options, moved: others });
  const start = sitesOfNodes(setup)[setup.processes.findIndex((one) => one.name === name)];
  return { options, moved: site === start ? others : { ...others, [name]: site } };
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
  design: Design,
): Question {
  const placed = challenge.movable && reading(() => deploymentOf(lesson, challenge, design));
  const { goals, settings = '', seeds = SEEDS } = challenge;
  const lists = [...new Set(goals.map(faultsOf))];
  const cases = lists.map((list) => {
    const own = goals.filter((goal) => faultsOf(goal) === list);
    const metrics = [...new Set(own.map(({ metric }) => metric))];
    const written = own[0]?.faults ?? [];
    const faults = placed?.ok ? faultsForPlacement(written, placed.value) : written;
    return { name: '', faults, metrics };
  });
  const requirements = goals.map((goal) => ({
    metric: goal.metric,
    atMost: goal.atMost,
    percent: 100,
    case: lists.indexOf(faultsOf(goal)),
  }));
  const choices = [settingsOf(challenge, design)];
  const setup = setupOf(lesson);
  return { setup, settings, choices, cases, requirements, seeds, firstSeed: 1, worst: 0 };
}

function faultsOf({ faults }: DesignGoal): string {
  return faults.join('\n');
}
