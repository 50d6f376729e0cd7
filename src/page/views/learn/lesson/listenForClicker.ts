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
  goBack,
  goOn,
  repeatStep,
  replayFailover,
} from '../../../store/lesson/playLesson.ts';
import { settingsStore } from '../../../store/settings.ts';
import { isComparing } from '../../../store/compare/compare.ts';
import { listenForKeys } from '../../../ui/listenForKeys.ts';

const KEYS: Readonly<Record<string, () => unknown>> = {
  PageDown: goOn,
  ArrowRight: goOn,
  ' ': goOn,
  PageUp: goBack,
  ArrowLeft: goBack,
  '.': darken,
  b: darken,
  '1': () => choose(0),
  '2': () => choose(1),
  '3': () => choose(2),
  '4': () => choose(3),
  '5': () => choose(4),
};

/**
 * Returns the handler for `a` (repeat the step) or `r` (replay the failover) if the current lesson
 * step offers that action. Otherwise it returns undefined, and the key works as a global shortcut.
 */
function offeredBy(key: string): (() => unknown) | undefined {
  const { state } = lessonStore.getState();
  if (state === null || !settingsStore.getState().hasLetterKeys) return undefined;
  if (key === 'a' && canRepeat(state)) return repeatStep;
  return key === 'r' && failedOverSince(state) !== null ? replayFailover : undefined;
}

const COUNT = '[data-hand-count]';
const TYPED = `input:not(${COUNT}), textarea, select, [role="menu"], [role="dialog"], [role="tab"]`;

/** @returns a function that removes the listener */
export function listenForClicker(): () => void {
  return listenForKeys(findAction, TYPED);
}

function findAction({ key, target }: KeyboardEvent): (() => unknown) | undefined {
  // While a node in the picture has the focus, the arrow keys move between nodes.
  const isOnNode = target instanceof Element && target.closest('[data-node]') !== null;
  if (isComparing() || (isOnNode && key.startsWith('Arrow'))) return undefined;
  const isInCount = target instanceof Element && target.matches(COUNT);
  if (isInCount && key === 'Enter') return goOn;
  const { state } = lessonStore.getState();
  if (/^\d$/.test(key) && state && isShowOfHands(state, layoutStore.getState().isPresenting))
    return isInCount ? undefined : () => focusCount(beginCount(state, Number(key)));
  return KEYS[key] ?? offeredBy(key);
}

function focusCount(option: number): void {
  document.querySelector<HTMLElement>(`[data-hand-count="${option}"]`)?.focus();
}

function darken(): void {
  lessonStore.setState(({ isDark }) => ({ isDark: !isDark }));
}

function choose(place: number): void {
  const { state } = lessonStore.getState();
  const step = state?.lesson.steps[state.at];
  if (state === null || step === undefined) return;
  const action = step.actions?.[place];
  if (isQuestionOpen(state)) {
    if (step.prediction?.options[place] !== undefined) void chooseOption(place);
  } else if (action !== undefined) void performLessonAction(action);
}
