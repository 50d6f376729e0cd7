/** Helpers that build a lesson's state when a step is reached. */
import { isTrue } from '../analysis/claims/evaluateClaim.ts';
import type { RunFacts } from '../protocol/claims/RunFacts.ts';
import type { Ahead } from '../protocol/messages.ts';
import type { Act } from '../formats/lessons/Lesson.ts';
import { placeAfter, type LessonState, type Try } from './LessonState.ts';

/** The state of a lesson before the learner has done anything. */
export const UNTOUCHED = {
  at: 0,
  phase: 'told',
  isElse: false,
  bets: {},
  deeds: {},
  missed: [],
  truths: {},
  round: null,
  tries: [],
  first: null,
  others: [],
} as const satisfies Partial<LessonState>;

export function stepAfter(state: LessonState, facts: RunFacts, isElse: boolean): LessonState {
  return { ...state, at: placeAfter(state), phase: 'told', facts, isElse, others: [] };
}

/** Whether an action restarts the run. */
export function isOpening(act: Act | undefined): boolean {
  return act?.world !== undefined || act?.script !== undefined;
}

/** Wraps facts that are already known as a look-ahead result. */
export function aheadOf({ summary, events }: RunFacts, nowUs: number): Ahead {
  return { foundUs: [], nowUs, summary, events, replies: [], inputs: [] };
}

/** An attempt is evaluated only at the last step, because its result can change until then. */
export function judgeLast({ tries, lesson, at, facts }: LessonState): readonly Try[] {
  const last = tries.at(-1);
  if (last === undefined || at < lesson.steps.length - 1) return tries;
  return [...tries.slice(0, -1), { ...last, isSolved: isTrue(lesson.goal, facts) }];
}
