/** The state of a lesson when a step is reached, and what its player keeps beside it. */
import { isTrue } from '../analysis/claims/evaluateClaim.ts';
import type { RunFacts } from '../protocol/claims/RunFacts.ts';
import type { Ahead } from '../protocol/messages.ts';
import type { Act } from '../formats/lessons/Lesson.ts';
import { placeAfter, type LessonState, type Try } from './LessonState.ts';

/** The state of a lesson in which nobody has done anything. */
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

/** Whether the run begins anew with it. */
export function isOpening(act: Act | undefined): boolean {
  return act?.world !== undefined || act?.script !== undefined;
}

/** The facts that are known already, as if they had been looked for. */
export function aheadOf({ summary, events }: RunFacts, nowUs: number): Ahead {
  return { foundUs: [], nowUs, summary, events, replies: [], inputs: [] };
}

/** A try is judged at the end: on the way to it much may still change. */
export function judgeLast({ tries, lesson, at, facts }: LessonState): readonly Try[] {
  const last = tries.at(-1);
  if (last === undefined || at < lesson.steps.length - 1) return tries;
  return [...tries.slice(0, -1), { ...last, isSolved: isTrue(lesson.goal, facts) }];
}
