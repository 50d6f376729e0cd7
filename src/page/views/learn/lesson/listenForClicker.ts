/**
 * The keyboard shortcuts in a lesson: the keys that presentation remotes send, and digits for
 * answers or, during a show of hands, for counts.
 */
import { canRepeat, failedOverSince } from '../../../../content/lessons/LessonState.ts';
import { isQuestionOpen } from '../../../../content/lessons/withheld.ts';
import { layoutStore } from '../../../store/layout.ts';
import { beginCount, isShowOfHands } from '../../../store/lesson/hands.ts';
import { lessonStore } from '../../../store/lesson/lesson.ts';
import {
  chooseOption,
  performLessonAction,
  repeatStep,
  replayFailover,
} from '../../../store/lesson/playLesson.ts';
import { settingsStore } from '../../../store/settings.ts';
import { isComparing } from '../../../store/compare/compare.ts';
import { listenForKeys } from '../../../ui/listenForKeys.ts';
import type { Workspace } from '../../../store/session/session.ts';
import { goBack, goOn } from '../../../store/lesson/turnStep.ts';

const KEYS: Readonly<Record<string, (workspace: Workspace) => unknown>> = {
  PageDown: goOn,
  ArrowRight: goOn,
  ' ': goOn,
  PageUp: goBack,
  ArrowLeft: goBack,
  '.': darken,
  b: darken,
};

/**
 * Returns the handler for `a` (repeat the step) or `r` (replay the failover) if the current lesson
 * step offers that action. Otherwise it returns undefined, and the key works as a global shortcut.
 */
function offeredBy(workspace: Workspace, key: string): (() => unknown) | undefined {
  const { state } = lessonStore.get(workspace);
  if (state === null || !settingsStore.getState().hasLetterKeys) return undefined;
  if (key === 'a' && canRepeat(state)) return () => repeatStep(workspace);
  return key === 'r' && failedOverSince(state) !== null
    ? () => replayFailover(workspace)
    : undefined;
}

const COUNT = '[data-hand-count]';
const TYPED = `input:not(${COUNT}), textarea, select, [role="menu"], [role="dialog"], [role="tab"]`;

/** @returns a function that removes the listener */
export function listenForClicker(workspace: Workspace): () => void {
  return listenForKeys((event) => findAction(workspace, event), TYPED);
}

function findAction(
  workspace: Workspace,
  { key, target }: KeyboardEvent,
): (() => unknown) | undefined {
  // While a node in the picture has the focus, the arrow keys move between nodes.
  const isOnNode = target instanceof Element && target.closest('[data-node]') !== null;
  if (isComparing() || (isOnNode && key.startsWith('Arrow'))) return undefined;
  const isInCount = target instanceof Element && target.matches(COUNT);
  if (isInCount && key === 'Enter') return () => goOn(workspace);
  const { state } = lessonStore.get(workspace);
  if (/^\d$/.test(key) && state && isShowOfHands(state, layoutStore.getState().isPresenting))
    return isInCount ? undefined : () => focusCount(beginCount(state, Number(key)));
  if (/^[1-5]$/.test(key)) return () => choose(workspace, Number(key) - 1);
  const act = KEYS[key];
  return act ? () => act(workspace) : offeredBy(workspace, key);
}

function focusCount(option: number): void {
  document.querySelector<HTMLElement>(`[data-hand-count="${option}"]`)?.focus();
}

function darken(workspace: Workspace): void {
  lessonStore.set(workspace, ({ isDark }) => ({ isDark: !isDark }));
}

function choose(workspace: Workspace, place: number): void {
  const { state } = lessonStore.get(workspace);
  const step = state?.lesson.steps[state.at];
  if (state === null || step === undefined) return;
  const action = step.actions?.[place];
  if (isQuestionOpen(state)) {
    if (step.prediction?.options[place] !== undefined) void chooseOption(workspace, place);
  } else if (action !== undefined) void performLessonAction(workspace, action);
}
