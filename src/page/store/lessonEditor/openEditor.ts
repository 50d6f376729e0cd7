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
import { askHost } from '../link/link.ts';
import { notify } from '../notices.ts';
import { saveDraft, versionsOf, type LessonDraft } from './drafts.ts';
import { DRAFT_ADDRESS } from './editedLesson.ts';
import { closeEditor, currentOutline, editorStore, perform } from './editor.ts';
import { followDraft } from './followDraft.ts';
import { inAuthorsLanguage } from './inAuthorsLanguage.ts';
import './awaitReply.ts';
import './latestSummary.ts';
import './preview.ts';
import { EDITOR_HOST, forgetKeptRuns, pauseRun, showStep } from './showStep.ts';

followDraft(editDraft);

/** Opens the editor with a new draft, whose steps are proposed from the open run. */
export function makeLesson(): Promise<void> {
  return perform(async () => {
    await clearPage();
    const lesson = await proposeLesson(askHost);
    await open(
      writeLesson({ ...lesson, title: inAuthorsLanguage(lesson.title) }, 0),
      null,
      0,
      true,
    );
  });
}

/** Opens a copy of a lesson as a new draft, or returns to the editor if this lesson is being previewed. */
export function editLesson(lesson: Lesson): Promise<void> {
  if (lesson === currentOutline()?.lesson) return perform(async () => closeLesson());
  const { state } = lessonStore.getState();
  return editLessonText(writeLesson(lesson, 0), state?.lesson === lesson ? state.at : 0);
}

/** Opens the text of a lesson file as a new draft. */
export function editLessonText(text: string, at = 0): Promise<void> {
  return perform(() => open(text, null, at, false));
}

export function editDraft(draft: LessonDraft, at = 0): Promise<void> {
  return perform(() => open(draft.text, draft, at, false));
}

/** @returns false if this browser has no such draft */
export async function openDraftAddress(link: string): Promise<boolean> {
  const [id = '', step] = link.slice(DRAFT_ADDRESS.length).split('/');
  const [text] = versionsOf(id);
  if (text === undefined) {
    notify('draftMissing', 'bad');
    return false;
  }
  const at = Math.max(0, Math.trunc(Number(step) || 0) - 1);
  const { draft, playing } = editorStore.getState();
  // Returning from a preview keeps the edits that Undo can revert.
  const isPlayed = draft?.id === id && playing !== null;
  await (isPlayed ? perform(async () => closeLesson()) : editDraft({ id, text }, at));
  return currentOutline() !== null;
}

async function clearPage(): Promise<void> {
  closeEditor();
  forgetKeptRuns();
  if (isLessonOpen(lessonStore.getState())) closeLesson();
  openDialog(null);
  setPresenting(false);
  coverSide(null);
  setDockOpen('nodes', false);
  await pauseRun();
}

async function open(
  text: string,
  known: LessonDraft | null,
  at: number,
  usesOpenRun: boolean,
): Promise<void> {
  const lesson = readLesson(text);
  if (typeof lesson === 'string') return notify('lessonBad', 'bad', { why: lesson });
  await clearPage();
  const draft = known ?? saveDraft(null, writeLesson(lesson, 0));
  // The editor opens before the steps are located, so that the run that locates them gets no address.
  const unlocated = { lesson, timings: [], at: Math.min(at, lesson.steps.length - 1) };
  editorStore.setState({ history: startHistory(unlocated), draft, isAtStep: true });
  const { timings } = await locateOutline(EDITOR_HOST, lesson, at, LESSON_SEED);
  const outline = currentOutline();
  if (outline === null) return;
  editorStore.setState({ history: startHistory({ ...outline, timings }) });
  await showStep(usesOpenRun);
}
