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

/** Whether the open challenge forbids one of the inputs now. If so, a notice gives the reason. */
export function breaksRules(inputs: readonly WorldInput[]): boolean {
  const allows = allowedNow();
  if (allows === undefined) return false;
  const seconds = lessonStore.getState().state?.lesson.opensAtS ?? 0;
  const forbidden = inputs.find((input) => !isAllowed(allows, input));
  if (forbidden?.type === 'console.command')
    notify('challengeCommand', 'info', { command: forbidden.argv[0] ?? '' });
  else if (forbidden !== undefined) notify('whyNot_notAllowed');
  else if (runStore.getState().transport.nowUs < Math.round(seconds * SECOND_US))
    notify('challengeTooEarly', 'info', { seconds });
  else return false;
  return true;
}

export function hidesCause(open: OpenLesson): boolean {
  return challengeOf(open)?.level === 'fix';
}

/** Removes the engine's explanations of current problems, if the learner has to find them. */
export function withoutHiddenCauses(summary: RunSummary): RunSummary {
  return hidesCause(lessonStore.getState()) ? { ...summary, causes: [], exposed: [] } : summary;
}
