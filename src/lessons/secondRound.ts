/** Asks the missed bets again, and about nothing else. */
import type { Lesson, Option, Said } from '../formats/lessons/Lesson.ts';
import { betBefore, offersChoice, ownAnswer, truthOf, type LessonState } from './LessonState.ts';

/** Bets that came out otherwise than was said, with the one that this step decides. */
export function missedAt(state: LessonState): readonly number[] {
  const { lesson, at, facts, missed } = state;
  if (lesson.steps[at]?.reveals !== true) return missed;
  const bet = betBefore(lesson, at);
  const own = ownAnswer(state);
  const others = missed.filter((place) => place !== bet);
  return own === undefined || own === truthOf(state, facts) ? others : [...others, bet];
}

/** The options that came true, with that of the bet that this step decides. */
export function truthsAt(state: LessonState): LessonState['truths'] {
  const { lesson, at, facts, truths } = state;
  const truth = lesson.steps[at]?.reveals === true ? truthOf(state, facts) : undefined;
  return truth === undefined ? truths : { ...truths, [betBefore(lesson, at)]: truth };
}

export interface DecidedBet {
  readonly place: number;
  /** Its question; where all bets ask the same, the sentence above it. */
  readonly about: Said;
  readonly said: Option;
  readonly truth: Option;
}

/** More nobody reads at an end. */
const LOOKED_BACK_MAX = 3;

/** The learner's own answers beside what came true, in their order; of many, the wrong ones rather. */
export function lookBack({ lesson, bets, truths }: LessonState): readonly DecidedBet[] {
  const questions = lesson.steps.flatMap(({ bet }) => bet?.asks.en ?? []);
  const all = lesson.steps.flatMap(({ bet, says }, place) => {
    const [said, truth] = [bet?.options[bets[place] ?? -1], truths[place]];
    if (bet === undefined || said === undefined || truth === undefined) return [];
    const isOwn = questions.indexOf(bet.asks.en) === questions.lastIndexOf(bet.asks.en);
    return [{ place, about: isOwn ? bet.asks : says, said, truth }];
  });
  return all
    .toSorted((a, b) => Number(a.said === a.truth) - Number(b.said === b.truth))
    .slice(0, LOOKED_BACK_MAX)
    .toSorted((a, b) => a.place - b.place);
}

/** Whether something is to be found out by trying. */
export function hasPuzzle({ steps }: Lesson): boolean {
  return steps.some(offersChoice);
}

/** A lesson that ends in a puzzle has that to be tried again; one whose bets stand for themselves has what was wrong. */
export function canAskAgain({ lesson, missed }: LessonState): boolean {
  const isApart = missed.every((place) => lesson.steps[place]?.again !== undefined);
  return !hasPuzzle(lesson) && isApart && missed.length > 0;
}
