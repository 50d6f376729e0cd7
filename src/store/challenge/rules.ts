/** Applies the open challenge's rules to the ordinary page: its allowed actions and its hidden cause. */
import { SECOND_US } from '../../base/timeUnits.ts';
import { isAllowed } from '../../lessons/challenges/allowedActions.ts';
import type { RunSummary } from '../../protocol/Summary.ts';
import type { WorldInput } from '../../protocol/WorldInput.ts';
import { challengeOf, lessonStore, type OpenLesson } from '../lesson/lesson.ts';
import { notify } from '../notices.ts';
import { runStore } from '../run.ts';

/** Returns undefined if every action is allowed. A design is judged without the learner's faults. */
export function allowedNow(): readonly string[] | undefined {
  const challenge = challengeOf(lessonStore.getState());
  return challenge?.level === 'design' ? undefined : challenge?.allows;
}

/** Returns why the open challenge forbids one of the inputs now, or null if it allows them all. */
export function brokenRule(inputs: readonly WorldInput[]): 'notAllowed' | 'tooEarly' | null {
  const allows = allowedNow();
  if (allows === undefined) return null;
  if (!inputs.every((input) => isAllowed(allows, input))) return 'notAllowed';
  const opensAtUs = Math.round((lessonStore.getState().state?.lesson.opensAtS ?? 0) * SECOND_US);
  return runStore.getState().transport.nowUs < opensAtUs ? 'tooEarly' : null;
}

/** Whether the open challenge forbids one of the inputs now. If so, a notice gives the reason. */
export function breaksRules(inputs: readonly WorldInput[]): boolean {
  const rule = brokenRule(inputs);
  if (rule !== null) notify(`whyNot_${rule}`);
  return rule !== null;
}

export function hidesCause(open: OpenLesson = lessonStore.getState()): boolean {
  return challengeOf(open)?.level === 'fix';
}

/** Removes the engine's explanations of current problems, if the learner has to find them. */
export function withoutHiddenCauses(summary: RunSummary): RunSummary {
  return hidesCause() ? { ...summary, causes: [], exposed: [] } : summary;
}
