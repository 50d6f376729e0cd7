/**
 * A recorded step that names its moment does not depend on the steps before it. A link to a late step
 * therefore skips the earlier ones, instead of simulating every branch.
 */
import type { Lesson, Step } from '../../model/formats/lessons/Lesson.ts';
import type { Moves } from '../../model/formats/lessons/Moves.ts';
import type { SuspendedLesson } from './LessonRun.ts';
import type { LessonState } from './LessonState.ts';
import { predictionBefore } from './predictions.ts';
import { reachStep, type Journey } from './reachStep.ts';

export function canSkipStep(lesson: Lesson, at: number, { predictions, choices }: Moves): boolean {
  const [step, next] = lesson.steps.slice(at);
  const hasMove = (place: number): boolean => (predictions[place] ?? choices[place]) !== undefined;
  const judgesAnswer = step?.reveals === true && hasMove(predictionBefore(lesson, at));
  const isNeeded = hasMove(at - 1) || hasMove(at) || judgesAnswer;
  return lesson.branches !== undefined && isLocated(step) && isLocated(next) && !isNeeded;
}

/** The search for a step's message begins at the previous step. */
function isLocated(step: Step | undefined): boolean {
  return step?.moment !== undefined && step.stopsAt === undefined;
}

/** @returns null if a request failed, or if the step is no longer wanted */
export async function reachSkippedStep(
  journey: Journey,
  state: LessonState,
  at: number,
): Promise<SuspendedLesson['places'][number] | null> {
  const step = state.lesson.steps[at];
  const arrival = step && (await reachStep(journey, step, null));
  if (!arrival) return null;
  const isElse = arrival.moment === null;
  return { state: { ...state, ...arrival, at, phase: 'told', isElse }, place: journey.world.place };
}
