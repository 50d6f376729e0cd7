/**
 * Judges a solution by simulating it from the start. The learner's page and the class table both
 * use this, so they reach the same verdict.
 */
import { isTrue } from '../../../analysis/runs/claims/evaluateClaim.ts';
import { ManyRuns } from '../../../analysis/runs/experiments/ManyRuns.ts';
import {
  checkRequirements,
  type RequirementResult,
} from '../../../analysis/runs/experiments/requirements.ts';
import { STOPPED, type Workers } from '../../../analysis/runs/experiments/Workers.ts';
import { fail, ok } from '../../../model/base/Result.ts';
import { SECOND_US } from '../../../model/base/timeUnits.ts';
import type {
  ActionChallenge,
  Actions,
  Design,
  DesignChallenge,
  Solution,
  LabChallenge,
} from '../../../model/formats/lessons/Challenge.ts';
import type { Lesson } from '../../../model/formats/lessons/Lesson.ts';
import type { FinalFacts, RunFacts } from '../../../model/protocol/claims/RunFacts.ts';
import type { Answer, RequestError } from '../../../model/protocol/messages.ts';
import type { RunPosition } from '../../../model/protocol/RunPosition.ts';
import type { LessonHost } from '../LessonHost.ts';
import { countActions, isAllowed, allowsOf } from './allowedActions.ts';
import {
  checkedRun,
  lessonFor,
  countChanges,
  designQuestion,
  isDesignOf,
  opensAtUs,
  testedRun,
} from './challengeRuns.ts';
import { LAB_US_MAX } from '../../../model/protocol/LabGoals.ts';

/** The simulated time that a learner has, which bounds the cost of replaying a solution. */
export const PLAYING_S_MAX = 600;

/** Simulation workers. No request of the judge depends on a worker's open run. */
export interface Judges {
  readonly count: number;
  readonly ask: LessonHost['ask'];
}

export type Verdict = {
  readonly isSolved: boolean;
  /** Whether each of the challenge's goals is met. */
  readonly goals: readonly boolean[];
  /** The number of actions or changed settings, to compare with the par, or of a lab's ticked steps. */
  readonly actions: number;
} & (CheckedFacts | { readonly many: ManyRuns });

export interface CheckedFacts {
  readonly facts: FinalFacts;
  /** The facts by which each goal was judged, or null if the goal's faults were not applied. */
  readonly goalFacts: readonly (RunFacts | null)[];
}

export interface JudgeOptions {
  /** Starts no further run once a goal is missed. The untested goals then count as missed. */
  readonly stopsAtFailure?: boolean;
  /** Called whenever more runs of a design have finished. */
  readonly onProgress?: (done: number, many: ManyRuns) => void;
}

const REFUSALS = {
  otherChallenge: 'The solution does not belong to this challenge.',
  notAllowed: 'The solution contains an action that the challenge does not allow.',
  beforeStart: 'The solution contains an action from before the challenge begins.',
  afterCheck: 'The solution contains an action from after its check.',
  outOfTime: 'The solution exceeds the limit on simulated time.',
} as const;

function refuse(code: keyof typeof REFUSALS): Answer<never> {
  return fail({ code, text: REFUSALS[code] });
}

/** @returns an error if the solution breaks the challenge's rules, or if a worker failed */
export async function judge(
  current: Lesson,
  seed: number,
  solution: Solution,
  judges: Judges,
  options: JudgeOptions = {},
): Promise<Answer<Verdict>> {
  const lesson = lessonFor(current, solution);
  const { challenge } = lesson;
  if (challenge?.level === 'design')
    return 'options' in solution
      ? judgeDesign(lesson, challenge, solution, judges, options)
      : refuse('otherChallenge');
  if (challenge === undefined || 'options' in solution) return refuse('otherChallenge');
  return judgeActions(lesson, challenge, seed, solution, judges, options);
}

async function judgeActions(
  lesson: Lesson,
  challenge: ActionChallenge | LabChallenge,
  seed: number,
  solution: Actions,
  judges: Judges,
  { stopsAtFailure = false }: JudgeOptions,
): Promise<Answer<Verdict>> {
  const { inputs, checkedAtUs } = solution;
  const sinceUs = opensAtUs(lesson);
  if (!inputs.every(({ input }) => isAllowed(allowsOf(challenge), input)))
    return refuse('notAllowed');
  if (checkedAtUs < sinceUs || inputs.some(({ atUs }) => atUs < sinceUs))
    return refuse('beforeStart');
  if (inputs.some(({ atUs }) => atUs > checkedAtUs)) return refuse('afterCheck');
  const endUs = challenge.level === 'lab' ? LAB_US_MAX : sinceUs + PLAYING_S_MAX * SECOND_US;
  if (checkedAtUs > endUs) return refuse('outOfTime');
  const run = checkedRun(lesson, challenge, seed, solution);
  if (challenge.level === 'lab') return judgeLab(challenge, run, judges);
  const answer = await judges.ask('run.facts', { ...run, sinceUs });
  if (!answer.ok) return answer;
  const facts = answer.value;
  const hasStopped =
    stopsAtFailure && challenge.goals.some((goal) => !goal.faults && !isTrue(goal.isTrue, facts));
  const goalFacts: (RunFacts | null)[] = [];
  for (const { faults } of challenge.goals) {
    if (faults === undefined) goalFacts.push(facts);
    else if (hasStopped) goalFacts.push(null);
    else {
      const tested = await testGoal(testedRun(run, challenge, faults, facts.masters), run, judges);
      if (!tested.ok) return tested;
      goalFacts.push(tested.value);
    }
  }
  const goals = challenge.goals.map((goal, at) => {
    const own = goalFacts[at] ?? null;
    return own !== null && isTrue(goal.isTrue, own);
  });
  const actions = countActions(inputs);
  return ok({ isSolved: goals.every(Boolean), goals, actions, facts, goalFacts });
}

/** The run ticks a lab's steps itself. Their number takes the place of the actions. */
async function judgeLab(
  lab: LabChallenge,
  run: RunPosition,
  judges: Judges,
): Promise<Answer<Verdict>> {
  const answer = await judges.ask('run.facts', { ...run, sinceUs: run.atUs });
  if (!answer.ok) return answer;
  const facts = answer.value;
  const reached = facts.summary.progress?.reached ?? 0;
  const goals = lab.goals.map((_, at) => at < reached);
  return ok({ isSolved: goals.every(Boolean), goals, actions: reached, facts, goalFacts: [] });
}

/**
 * @param tested the continuation of `checked` with a goal's faults
 * @returns null if the faults could not be applied
 */
async function testGoal(
  tested: RunPosition | null,
  checked: RunPosition,
  judges: Judges,
): Promise<Answer<RunFacts | null>> {
  if (tested === null) return ok(null);
  const answer = await judges.ask('run.facts', { ...tested, sinceUs: checked.atUs });
  // A goal may expect a command to fail, and can check its reply.
  const isOwnFault = (at: number): boolean =>
    at >= checked.inputs.length && tested.inputs[at]?.input.type !== 'console.command';
  return answer.ok && answer.value.rejectedInputs.some(isOwnFault) ? ok(null) : answer;
}

async function judgeDesign(
  lesson: Lesson,
  challenge: DesignChallenge,
  design: Design,
  judges: Judges,
  { stopsAtFailure = false, onProgress }: JudgeOptions,
): Promise<Answer<Verdict>> {
  if (!isDesignOf(challenge, design, lesson)) return refuse('notAllowed');
  const read = ManyRuns.of(designQuestion(lesson, challenge, design));
  if (!read.ok) return read;
  const many = read.value;
  let hasStopped = false;
  const workers: Workers = {
    count: judges.count,
    measure: async (plan) => (hasStopped ? fail(STOPPED) : judges.ask('run.measure', plan)),
  };
  const failure: RequestError | null = await many.play(workers, () => {
    hasStopped ||= stopsAtFailure && resultsOf(many).some((one) => one.within < one.spread.runs);
    onProgress?.(many.done, many);
  });
  if (failure !== null && !hasStopped) return fail(failure);
  const goals = resultsOf(many).map(({ holds }) => holds && !hasStopped);
  const actions = countChanges(design);
  return ok({ isSolved: goals.every(Boolean), goals, actions, many });
}

/** Returns the result of each goal of a design. */
export function resultsOf(many: ManyRuns): readonly RequirementResult[] {
  return checkRequirements(many).judged[0] ?? [];
}
