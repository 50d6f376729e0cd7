/**
 * The store for the open lesson, if any. The code that plays lessons is loaded later; see
 * `playLesson.ts`.
 */
import type { Lesson } from '../../../model/formats/lessons/Lesson.ts';
import { shownAt, type ShownParts } from '../../../model/formats/lessons/stepParts.ts';
import type { SuspendedLesson } from '../../../content/lessons/LessonRun.ts';
import type { LessonState } from '../../../content/lessons/LessonState.ts';
import type { WorldInput } from '../../../model/protocol/WorldInput.ts';
import type { Challenge } from '../../../model/formats/lessons/Challenge.ts';
import type { Workspace } from '../session/session.ts';
import { createWorkspaceStore } from '../session/scoped.ts';
import { useScopedStore } from '../session/context.ts';

/** A fixed seed, so that all learners who take the same actions see the same numbers. */
export const LESSON_SEED = 42;

interface SuppliedLesson {
  readonly lesson: Lesson;
  /** The lesson's file. */
  readonly text: string;
  /** The URL fragment that holds the lesson. It is null until it is known, and empty if it is too long. */
  readonly link: string | null;
  readonly hasSecret: boolean;
}

export interface OpenLesson {
  /** The state of the open lesson, or null if no lesson is open. */
  readonly state: LessonState | null;
  /** The lesson that the user last left, with its position and the data needed to resume it. */
  readonly left: SuspendedLesson | null;
  /** Whether the user supplied this lesson, as a draft, a file or a link. */
  readonly isUserSupplied: boolean;
  /** Describes the lesson that the user supplied most recently. */
  readonly supplied: SuppliedLesson | null;
  /** Whether a lesson is being opened. */
  readonly isComing: boolean;
  /** The lesson and step being opened, once known. All earlier steps are simulated first. */
  readonly coming: { readonly lesson: Lesson; readonly at: number } | null;
  /**
   * The faults and commands that the user entered manually during the current lesson step, oldest
   * first.
   */
  readonly actions: readonly WorldInput[];
  /**
   * How the faults and commands that the user entered manually (`actions`) are interpreted. `try`
   * means an attempt at the lesson step's task. `aside` means that they are unrelated to the task,
   * and the lesson is paused until the user returns to it.
   */
  readonly own: 'try' | 'aside' | null;
  /** Whether the screen is blanked, so that the audience looks at the presenter. */
  readonly isDark: boolean;
  /** Whether the lesson was opened from Learn, to which leaving it then returns. */
  readonly isFromLearn: boolean;
  /** The demo or class plan that is being presented. Without one, *Next* follows the path. */
  readonly sequence: readonly Lesson[] | null;
  /** The parts of the step that the lesson editor or a figure shows, while no lesson is played. */
  readonly stepParts: ShownParts | null;
}

export const lessonStore = createWorkspaceStore<OpenLesson>(() => ({
  state: null,
  left: null,
  isUserSupplied: false,
  supplied: null,
  isComing: false,
  coming: null,
  actions: [],
  own: null,
  isDark: false,
  isFromLearn: false,
  sequence: null,
  stepParts: null,
}));

export function useLesson<T>(select: (lesson: OpenLesson) => T): T {
  return useScopedStore(lessonStore, select);
}

export function isLessonOpen({ state, isComing }: OpenLesson): boolean {
  return state !== null || isComing;
}

/** Returns the rules of the challenge that is open or being opened, if there is one. */
export function challengeOf({ state, coming, isComing }: OpenLesson): Challenge | undefined {
  return (isComing ? coming : state)?.lesson.challenge;
}

/** With `workbench`, the ordinary page keeps the workbench open, which shows an exercise's steps. */
export function layoutOf(open: OpenLesson): 'ordinary' | 'lesson' | 'challenge' | 'workbench' {
  const challenge = challengeOf(open);
  if (challenge === undefined) return isLessonOpen(open) ? 'lesson' : 'ordinary';
  return challenge.level === 'lab' ? 'workbench' : 'challenge';
}

export function hasLessonLayout(open: OpenLesson): boolean {
  return layoutOf(open) === 'lesson';
}

/** Returns the parts that the picture shows, or null for all of them, as during an experiment. */
export function shownParts({ state, own, stepParts }: OpenLesson): ShownParts | null {
  if (state === null) return stepParts;
  if (own === 'aside' || state.lesson.challenge !== undefined) return null;
  return shownAt(state.lesson, state.at);
}

/** Returns the node that the moment of the shown step is about, or -1. */
export function stepSubject({ state }: OpenLesson): number {
  return state?.facts.summary.nodes.findIndex(({ name }) => name === state.moment?.subject) ?? -1;
}

/**
 * Records an action that the user took manually. The lesson's own actions are not recorded here.
 */
export function recordUserAction(workspace: Workspace, input: WorldInput): void {
  const { state } = lessonStore.get(workspace);
  if (state === null || state.lesson.challenge !== undefined) return;
  lessonStore.set(workspace, ({ actions }) => ({ actions: [...actions, input] }));
}
