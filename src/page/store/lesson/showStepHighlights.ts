/** Gives the picture the highlights and the subject of the lesson step that is shown. */
import { isMomentGone } from '../../../content/lessons/LessonState.ts';
import type { Highlight, Step } from '../../../model/formats/lessons/Lesson.ts';
import { chooseSuspectOfStep } from '../chooseSuspect.ts';
import { setHighlights } from './highlights.ts';
import { lessonStore, type OpenLesson } from './lesson.ts';
import type { Workspace } from '../session/session.ts';

function highlightsOf({ state, own }: OpenLesson): readonly Highlight[] | undefined {
  if (state?.phase !== 'told' || own !== null || isMomentGone(state)) return undefined;
  return state.lesson.steps[state.at]?.highlights;
}

function stepOf({ state, own }: OpenLesson): Step | undefined {
  return own === 'aside' ? undefined : state?.lesson.steps[state.at];
}

export function showStepHighlights(workspace: Workspace): void {
  lessonStore.subscribe(workspace, (open, previous) => {
    if (stepOf(open) !== stepOf(previous)) chooseSuspectOfStep(workspace, stepOf(open));
    const list = highlightsOf(open);
    if (list !== highlightsOf(previous)) setHighlights(workspace, list ?? []);
  });
}
