/** Plays the edited lesson, and returns to the editor when the author leaves it. */
import { layoutStore, setPresenting } from '../layout.ts';
import { isLessonOpen, lessonStore } from '../lesson/lesson.ts';
import { leaveLesson, playLesson } from '../lesson/playLesson.ts';
import { closeEditor, currentOutline, editorStore, perform } from './editor.ts';
import { selectStep } from './edits.ts';
import { keepOpenRun } from './showStep.ts';
import type { Workspace } from '../session/session.ts';

/** A preview begins at the selected step, and a presentation at the first one. */
export function playEdited(
  workspace: Workspace,
  playing: 'preview' | 'presentation',
): Promise<void> {
  return perform(workspace, async () => {
    const outline = currentOutline(workspace);
    if (outline === null || editorStore.get(workspace).playing !== null) return;
    await keepOpenRun(workspace);
    editorStore.set(workspace, { playing, dialog: null });
    setPresenting(playing === 'presentation');
    void playLesson(workspace, outline.lesson, playing === 'preview' ? outline.at : 0);
  });
}

export function returnAfterPreview(workspace: Workspace): void {
  lessonStore.subscribe(workspace, (open, previous) => {
    const outline = currentOutline(workspace);
    if (outline === null) return;
    const { playing } = editorStore.get(workspace);
    const lesson = open.coming?.lesson ?? open.state?.lesson;
    if (lesson !== undefined && lesson !== outline.lesson) return closeEditor(workspace);
    if (playing === null || isLessonOpen(open) || !isLessonOpen(previous)) return;
    editorStore.set(workspace, { playing: null });
    setPresenting(false);
    void selectStep(workspace, previous.state?.at ?? outline.at, false);
  });
}

/** The page's *Present* presents the edited lesson. */
export function followPresenting(workspace: Workspace): () => void {
  return layoutStore.subscribe(({ isPresenting }, previous) => {
    if (currentOutline(workspace) === null || isPresenting === previous.isPresenting) return;
    const { playing } = editorStore.get(workspace);
    if (isPresenting && playing === null) void playEdited(workspace, 'presentation');
    if (!isPresenting && playing === 'presentation') leaveLesson(workspace);
  });
}
