/** The progress of a lesson, and what that asks of the learner. */
import { isTrue } from '../analysis/claims/evaluateClaim.ts';
import type { RunFacts } from '../protocol/claims/RunFacts.ts';
import type { Act, Lesson, Option, Step } from '../formats/lessons/Lesson.ts';

export interface LessonState {
  readonly lesson: Lesson;
  readonly seed: number;
  /** Place of the step that is told. */
  readonly at: number;
  /**
   * `told`: its sentence stands, and so does the world; `moving`: the run is on its way to what the next step waits for;
   * `there`: it has come to it; `missed`: it never comes.
   */
  readonly phase: 'told' | 'moving' | 'there' | 'missed';
  /** The facts of the run when the step was reached. */
  readonly facts: RunFacts;
  /** Its other sentence is told: what it waited for did not happen. */
  readonly isElse: boolean;
  /** Options that were chosen, by the place of their step; -1 = hands were raised. */
  readonly bets: Readonly<Record<number, number>>;
  /** Deeds by the place of their step; a learner who went a way of their own has none there. */
  readonly deeds: Readonly<Record<number, Act>>;
  /** Places of the bets that came out otherwise than was said. */
  readonly missed: readonly number[];
  /** The options that came true, by the place of their bet. */
  readonly truths: Readonly<Record<number, Option>>;
  /** Places of the bets that are asked again; null = all are asked for the first time. */
  readonly round: readonly number[] | null;
  /** Tries where there was a choice, the latest last, and whether each reached the goal. */
  readonly tries: readonly Try[];
  /** How this step came out in the lesson's own run, while one of another seed is looked at. */
  readonly first: RunFacts | null;
  /** The same of runs with other seeds, the latest last. */
  readonly others: readonly RunFacts[];
}

export interface Try {
  readonly says: Act['says'];
  /** Null = it is not decided yet. */
  readonly isSolved: boolean | null;
}

type Asking = Pick<LessonState, 'lesson' | 'at' | 'bets' | 'phase' | 'first'>;

/** Whether people are still to say what they expect. */
export function needsBet({ lesson, at, bets }: Asking): boolean {
  return lesson.steps[at]?.bet !== undefined && bets[at] === undefined;
}

/** Whether a question stands on the wall: until something happens hands may be counted, and an answer chosen. */
export function isQuestionOpen({ lesson, at, bets, phase, first }: Asking): boolean {
  const { bet, acts = [] } = lesson.steps[at] ?? {};
  const isUnsaid = bets[at] === undefined || (bets[at] === -1 && acts.length < 2);
  return bet !== undefined && phase === 'told' && first === null && isUnsaid;
}

/** Whether the world waits for the learner. */
export function isAsked(state: Asking): boolean {
  const isToAct = state.lesson.steps[state.at]?.acts !== undefined;
  return state.phase === 'told' && state.first === null && (needsBet(state) || isToAct);
}

/** Whether what this step decides can be decided once more by a run with another seed: it needs to know all deeds. */
export function canRepeat({ lesson, at, phase, first, deeds }: LessonState): boolean {
  const isKnown = lesson.steps
    .slice(0, at)
    .every(({ acts }, place) => acts === undefined || deeds[place] !== undefined);
  const isBusy = phase === 'missed' || (first !== null && phase === 'moving');
  return lesson.steps[at]?.reveals === true && isKnown && !isBusy;
}

/** A failover that has just ended can be seen again as fast as it was. */
const JUST_US = 500_000;

/** When it began; null = none has ended at this step. */
export function failedOverSince({ facts, first, phase }: LessonState): number | null {
  const failover = facts.summary.failovers.at(-1);
  if (failover === undefined || failover.writeOkAtUs < 0 || first !== null) return null;
  const isJustOver = facts.summary.nowUs - failover.writeOkAtUs < JUST_US;
  return isJustOver && phase !== 'missed' ? failover.faultAtUs : null;
}

/** Place of the step that follows this one; as many as there are steps = none does. */
export function placeAfter({ lesson, at, round }: LessonState): number {
  const isDecided = lesson.steps[at]?.reveals === true;
  if (round === null || !isDecided) return at + 1;
  return round.find((place) => place > at) ?? lesson.steps.length;
}

/** Nothing comes after this step. */
export function isAtEnd(state: LessonState): boolean {
  const { lesson, phase, first } = state;
  return placeAfter(state) === lesson.steps.length && phase === 'told' && first === null;
}

/** Whether the learner's last try missed the lesson's goal. */
export function hasFailed({ tries }: LessonState): boolean {
  return tries.at(-1)?.isSolved === false;
}

/** Whether there is something to choose from at a step, and so to find out by trying. */
export function offersChoice(step: Step | undefined): boolean {
  return (step?.acts?.length ?? 0) > 1;
}

/** The step at which something can be tried once more. */
export function puzzleOf({ steps }: Lesson): number {
  return Math.max(0, steps.findLastIndex(offersChoice));
}

/** The option that came true, of the bet that this step decides. */
export function truthOf(
  { lesson, at }: Pick<LessonState, 'lesson' | 'at'>,
  facts: RunFacts,
): Option | undefined {
  return lesson.steps[betBefore(lesson, at)]?.bet?.options.find((option) =>
    isTrue(option.isTrue, facts),
  );
}

/** The learner's answer to that bet; undefined = none, or hands were raised. */
export function ownAnswer({
  lesson,
  at,
  bets,
}: Pick<LessonState, 'lesson' | 'at' | 'bets'>): Option | undefined {
  const asked = betBefore(lesson, at);
  return lesson.steps[asked]?.bet?.options[bets[asked] ?? -1];
}

/** Place of the last step with a bet up to this one; -1 = there is none. */
export function betBefore({ steps }: Lesson, at: number): number {
  return steps.findLastIndex(({ bet }, place) => place <= at && bet !== undefined);
}
