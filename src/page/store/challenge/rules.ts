/** Applies the open challenge's rules to the ordinary page: its allowed actions and its hidden cause. */
import { SECOND_US } from '../../../model/base/timeUnits.ts';
import { isAllowed, allowsOf } from '../../../content/lessons/challenges/allowedActions.ts';
import type { RunSummary } from '../../../model/protocol/Summary.ts';
import type { WorldInput } from '../../../model/protocol/WorldInput.ts';
import { challengeOf, lessonStore, useLesson, type OpenLesson } from '../lesson/lesson.ts';
import { notify } from '../notices.ts';
import { isTestShown, shownTestStore, useShownTest } from './shownTest.ts';
import type { Workspace } from '../session/session.ts';
import { useWorkspace } from '../session/context.ts';

/** The allowed actions, as in a challenge's `allows`. Undefined if every action is allowed. */
export type Allows = readonly string[] | undefined;

export type BrokenRule = 'notAllowed' | 'tooEarly' | 'testShown';

const NOTHING: Allows = [];

/** A design is judged without the learner's faults, so its challenge allows every action. */
export function allowedNow(workspace: Workspace): Allows {
  const challenge = challengeOf(lessonStore.get(workspace));
  if (challenge === undefined || challenge.level === 'design') return undefined;
  return isTestShown(shownTestStore.get(workspace)) ? NOTHING : allowsOf(challenge);
}

/** The hook version of `allowedNow`. */
export function useAllows(): Allows {
  const workspace = useWorkspace();
  useShownTest(isTestShown);
  useLesson(challengeOf);
  return allowedNow(workspace);
}

/** Whether the page may offer a type of input, such as `link.cut`, or a command line. */
export function offers(allows: Allows, action: string): boolean {
  if (allows === undefined || allows.includes(action)) return true;
  const argv = action.split(' ');
  return isAllowed(allows, { type: 'console.command', console: 0, node: 0, argv, follow: false });
}

/** Returns why the open challenge forbids one of the inputs now, or null if it allows them all. */
export function brokenRule(workspace: Workspace, inputs: readonly WorldInput[]): BrokenRule | null {
  const allows = allowedNow(workspace);
  if (allows === undefined) return null;
  if (isTestShown(shownTestStore.get(workspace))) return 'testShown';
  if (!inputs.every((input) => isAllowed(allows, input))) return 'notAllowed';
  const opensAtUs = Math.round(
    (lessonStore.get(workspace).state?.lesson.opensAtS ?? 0) * SECOND_US,
  );
  return workspace.session.state.transport.nowUs < opensAtUs ? 'tooEarly' : null;
}

/** Whether the open challenge forbids one of the inputs now. If so, a notice gives the reason. */
export function breaksRules(workspace: Workspace, inputs: readonly WorldInput[]): boolean {
  const rule = brokenRule(workspace, inputs);
  if (rule !== null) notify(`whyNot_${rule}`);
  return rule !== null;
}

export function hidesCause(open: OpenLesson): boolean {
  return challengeOf(open)?.level === 'fix';
}

/** Removes the engine's explanations of current problems, if the learner has to find them. */
export function withoutHiddenCauses(workspace: Workspace, summary: RunSummary): RunSummary {
  return hidesCause(lessonStore.get(workspace)) ? { ...summary, causes: [], exposed: [] } : summary;
}
