/** The entry points of the lesson editor. `loadEditor.ts` fetches them on demand. */
import { startHistory } from '../../../content/lessons/editing/EditHistory.ts';
import { locateOutline } from '../../../content/lessons/editing/locateOutline.ts';
import { proposeLesson } from '../../../content/lessons/proposal/proposeLesson.ts';
import type { Lesson } from '../../../model/formats/lessons/Lesson.ts';
import { readLesson } from '../../../model/formats/lessons/readLesson.ts';
import { writeLesson } from '../../../model/formats/lessons/writeLesson.ts';
import { coverSide, openDialog, setDockOpen, setPresenting } from '../layout.ts';
import { isLessonOpen, LESSON_SEED, lessonStore } from '../lesson/lesson.ts';
import { closeLesson } from '../lesson/playLesson.ts';
import { notify } from '../notices.ts';
import { saveDraft, versionsOf, type LessonDraft } from './drafts.ts';
import { DRAFT_ADDRESS } from './editedLesson.ts';
import { closeEditor, currentOutline, editorStore, perform } from './editor.ts';
import { followDraft } from './followDraft.ts';
import { inAuthorsLanguage } from './inAuthorsLanguage.ts';

import { editorHostOf, forgetKeptRuns, pauseRun, showStep } from './showStep.ts';
import type { Workspace } from '../session/session.ts';
import { awaitReplies } from './awaitReply.ts';
import { followPresenting, returnAfterPreview } from './preview.ts';
import { latestSummaryStore } from './latestSummary.ts';
import { perWorkspace } from '../session/scoped.ts';

const watchEditor = perWorkspace((workspace): void => {
  awaitReplies(workspace);
  returnAfterPreview(workspace);
  workspace.onDispose(followPresenting(workspace));
  followDraft(workspace, (draft, at) => editDraft(workspace, draft, at));
});

/** Opens the editor with a new draft, whose steps are proposed from the open run. */
export function makeLesson(workspace: Workspace): Promise<void> {
  return perform(workspace, async () => {
    await clearPage(workspace);
    const lesson = await proposeLesson(workspace.ask);
    await open(
      workspace,
      writeLesson({ ...lesson, title: inAuthorsLanguage(lesson.title) }, 0),
      null,
      0,
      true,
    );
  });
}

/** Opens a copy of a lesson as a new draft, or returns to the editor if this lesson is being previewed. */
export function editLesson(workspace: Workspace, lesson: Lesson): Promise<void> {
  if (lesson === currentOutline(workspace)?.lesson)
    return perform(workspace, async () => closeLesson(workspace));
  const { state } = lessonStore.get(workspace);
  return editLessonText(workspace, writeLesson(lesson, 0), state?.lesson === lesson ? state.at : 0);
}

/** Opens the text of a lesson file as a new draft. */
export function editLessonText(workspace: Workspace, text: string, at = 0): Promise<void> {
  return perform(workspace, () => open(workspace, text, null, at, false));
}

export function editDraft(workspace: Workspace, draft: LessonDraft, at = 0): Promise<void> {
  return perform(workspace, () => open(workspace, draft.text, draft, at, false));
}

/** @returns false if this browser has no such draft */
export async function openDraftAddress(workspace: Workspace, link: string): Promise<boolean> {
  const [id = '', step] = link.slice(DRAFT_ADDRESS.length).split('/');
  const [text] = versionsOf(id);
  if (text === undefined) {
    notify('draftMissing', 'bad');
    return false;
  }
  const at = Math.max(0, Math.trunc(Number(step) || 0) - 1);
  const { draft, playing } = editorStore.get(workspace);
  // Returning from a preview keeps the edits that Undo can revert.
  const isPlayed = draft?.id === id && playing !== null;
  await (isPlayed
    ? perform(workspace, async () => closeLesson(workspace))
    : editDraft(workspace, { id, text }, at));
  return currentOutline(workspace) !== null;
}

async function clearPage(workspace: Workspace): Promise<void> {
  watchEditor(workspace);
  // The editor is about to rewind the run, and keeps the summary of its latest time.
  latestSummaryStore.of(workspace.session);
  closeEditor(workspace);
  forgetKeptRuns(workspace);
  if (isLessonOpen(lessonStore.get(workspace))) closeLesson(workspace);
  openDialog(null);
  setPresenting(false);
  coverSide(null);
  setDockOpen('nodes', false);
  await pauseRun(workspace);
}

async function open(
  workspace: Workspace,
  text: string,
  known: LessonDraft | null,
  at: number,
  usesOpenRun: boolean,
): Promise<void> {
  const lesson = readLesson(text);
  if (typeof lesson === 'string') return notify('lessonBad', 'bad', { why: lesson });
  await clearPage(workspace);
  const draft = known ?? saveDraft(null, writeLesson(lesson, 0));
  // The editor opens before the steps are located, so that the run that locates them gets no address.
  const unlocated = { lesson, timings: [], at: Math.min(at, lesson.steps.length - 1) };
  editorStore.set(workspace, { history: startHistory(unlocated), draft, isAtStep: true });
  const { timings } = await locateOutline(editorHostOf(workspace), lesson, at, LESSON_SEED);
  const outline = currentOutline(workspace);
  if (outline === null) return;
  editorStore.set(workspace, { history: startHistory({ ...outline, timings }) });
  await showStep(workspace, usesOpenRun);
}
