/**
 * Tracks which of a lesson's statements turned out true or false, for as long as the page is open.
 */
import type { Lesson } from '../../../../model/formats/lessons/Lesson.ts';
import { correctOptionOf, type LessonState } from '../../../../content/lessons/LessonState.ts';
import { predictionBefore } from '../../../../content/lessons/predictions.ts';
import { lessonStore, type OpenLesson } from '../../../store/lesson/lesson.ts';
import type { Workspace } from '../../../store/session/session.ts';
import { createWorkspaceStore } from '../../../store/session/scoped.ts';
import { useScopedStore } from '../../../store/session/context.ts';

type Verdict = 'true' | 'false';
/** Whether each statement was true, by the index of the step that presents it. */
type Verdicts = Readonly<Record<number, Verdict>>;

/**
 * Minimum number of true-or-false statements that a lesson must have for their results to be shown
 * as a tally.
 */
const CLAIMS_MIN = 4;

/**
 * Returns the steps whose text is a statement for the learner to judge. Each statement is tested in
 * its own run.
 */
export function claimsOf({ steps }: Lesson): readonly number[] {
  const places = steps.flatMap(({ prediction, again }, place) =>
    prediction && again ? [place] : [],
  );
  return places.length < CLAIMS_MIN ? [] : places;
}

/**
 * Records whether the true-or-false statement that is tested in this lesson step turned out to be
 * true. The first answer option always means that the statement is true.
 */
export function withVerdict(known: Verdicts, state: LessonState): Verdicts {
  const { lesson, at, facts, phase, first } = state;
  if (phase !== 'told' || first !== null || lesson.steps[at]?.reveals !== true) return known;
  const place = predictionBefore(lesson, at);
  const correct = correctOptionOf(state, facts);
  if (correct === undefined || !claimsOf(lesson).includes(place)) return known;
  const isTrue = correct === lesson.steps[place]?.prediction?.options[0];
  return { ...known, [place]: isTrue ? 'true' : 'false' };
}

const verdictStore = createWorkspaceStore(() => ({ name: '', verdicts: {} as Verdicts }), tally);

function tally(workspace: Workspace): void {
  const note = ({ state }: OpenLesson): void => {
    if (state === null) return;
    const { name, verdicts } = verdictStore.get(workspace);
    const now = withVerdict(name === state.lesson.name ? verdicts : {}, state);
    if (now !== verdicts) verdictStore.set(workspace, { name: state.lesson.name, verdicts: now });
  };
  note(lessonStore.get(workspace));
  lessonStore.subscribe(workspace, note);
}

export function useVerdicts(): Verdicts {
  return useScopedStore(verdictStore, ({ verdicts }) => verdicts);
}
