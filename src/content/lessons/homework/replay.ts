/** Replays one attempt at an exercise, for the class table. */
import { fail, ok } from '../../../model/base/Result.ts';
import type { Solution } from '../../../model/formats/lessons/Challenge.ts';
import { contentIdOf } from '../../../model/formats/lessons/contentIdOf.ts';
import type { Lesson } from '../../../model/formats/lessons/Lesson.ts';
import type { Choices } from '../../../model/formats/lessons/Moves.ts';
import type { Answer, RequestError, Requests } from '../../../model/protocol/messages.ts';
import type { RunPosition } from '../../../model/protocol/RunPosition.ts';
import { checkedRun, opensAtUs } from '../challenges/challengeRuns.ts';
import { judge } from '../challenges/judge.ts';
import type { LessonHost } from '../LessonHost.ts';
import { LessonPlayer } from '../LessonPlayer.ts';
import { meetsGoal } from '../LessonState.ts';
import { hasPuzzle } from '../secondRound.ts';

export type SubmittedAttempt = { readonly lesson: Lesson; readonly seed: number } & (
  | { readonly choices: Choices }
  | { readonly solution: Solution }
);

export interface ReplayedAttempt {
  readonly isSolved: boolean;
  /** The number of actions that count towards a par, or of a lab's ticked steps. Null for a lesson. */
  readonly actions: number | null;
  /** The index of the correct option of each prediction that the run decided, by step index. */
  readonly correct: Readonly<Record<number, number>>;
  /** The run, positioned at the start of the exercise or at a lab's last tick. Null for a design. */
  readonly run: RunPosition | null;
}

/** Returns a key that is equal for attempts with the same replay, so that only one is simulated. */
export function keyOf({ lesson, seed, ...moves }: SubmittedAttempt): string {
  const isDesign = lesson.challenge?.level === 'design';
  return JSON.stringify([contentIdOf(lesson), lesson.engine11Rules, isDesign ? null : seed, moves]);
}

/** @param ask sends requests to one simulation worker that has no other work */
export async function replay(
  attempt: SubmittedAttempt,
  ask: LessonHost['ask'],
): Promise<Answer<ReplayedAttempt>> {
  const { lesson, seed } = attempt;
  if ('choices' in attempt) return replayLesson(lesson, seed, attempt.choices, ask);
  const { solution } = attempt;
  const verdict = await judge(lesson, seed, solution, { count: 1, ask }, { stopsAtFailure: true });
  if (!verdict.ok) return verdict;
  const { challenge } = lesson;
  const hasRun = challenge !== undefined && challenge.level !== 'design' && 'inputs' in solution;
  const atUs = hasRun && challenge.level === 'lab' ? solution.checkedAtUs : opensAtUs(lesson);
  const run = hasRun ? { ...checkedRun(lesson, challenge, seed, solution), atUs } : null;
  const { isSolved, actions } = verdict.value;
  return ok({ isSolved, actions, correct: {}, run });
}

async function replayLesson(
  lesson: Lesson,
  seed: number,
  choices: Choices,
  ask: LessonHost['ask'],
): Promise<Answer<ReplayedAttempt>> {
  const failures: RequestError[] = [];
  const player = new LessonPlayer({
    ask: withLazySeeks(async (name, payload) => {
      const answer = await ask(name, payload);
      // A rejected action is part of the student's run, and not a failure of the replay.
      if (!answer.ok && name !== 'input.give') failures.push(answer.error);
      return answer;
    }),
    opened: () => {},
    play: async () => {},
    changed: () => {},
  });
  const last = lesson.steps.length - 1;
  await player.open(lesson, last, seed, { predictions: {}, choices });
  const { state, places } = player;
  const place = places.at(-1)?.place;
  if (failures.length > 0 || state === null || place === undefined)
    return fail(failures[0] ?? { code: 'lessonLeft', text: 'The lesson was closed.' });
  const correct = lesson.steps.flatMap(({ prediction }, at) => {
    const option = prediction?.options.findIndex((one) => one === state.correctOptions[at]) ?? -1;
    return option < 0 ? [] : [[at, option] as const];
  });
  return ok({
    isSolved: state.at === last && (!hasPuzzle(lesson) || meetsGoal(state)),
    actions: null,
    correct: Object.fromEntries(correct),
    run: { setup: place.setup, inputs: place.inputs, atUs: place.opensAtUs },
  });
}

/**
 * Delays each seek until another request needs it. The player simulates ahead to each step and then
 * seeks there, so this saves the second simulation of the last step, which is often the longest.
 */
function withLazySeeks(ask: LessonHost['ask']): LessonHost['ask'] {
  let seek: Requests['transport.seek'][0] | null = null;
  return async (name, payload) => {
    const due = seek;
    seek = name === 'transport.seek' ? (payload as Requests['transport.seek'][0]) : null;
    if (seek !== null) return ok(null as never);
    if (due !== null) await ask('transport.seek', due);
    return ask(name, payload);
  };
}
