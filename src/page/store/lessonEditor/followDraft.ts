/** Shows another tab's changes to the draft that is open in the editor. */
import { recordEdit } from '../../../content/lessons/editing/EditHistory.ts';
import type { Lesson } from '../../../model/formats/lessons/Lesson.ts';
import { readLesson } from '../../../model/formats/lessons/readLesson.ts';
import { layoutStore } from '../layout.ts';
import { workStatusStore } from '../work/workStatus.ts';
import { versionsOf, type LessonDraft } from './drafts.ts';
import { editorStore } from './editor.ts';
import type { Workspace } from '../session/session.ts';

type Reopen = (draft: LessonDraft, at: number) => Promise<void>;

/** @param reopen opens the draft again, which finds the times of its steps */
export function followDraft(workspace: Workspace, reopen: Reopen): void {
  // This tab's own edit reaches the work store before it reaches the editor's store.
  const check = (): void => queueMicrotask(() => takeStoredVersion(workspace, reopen));
  workspace.onDispose(workStatusStore.subscribe(check));
  editorStore.subscribe(workspace, check);
  workspace.onDispose(
    layoutStore.subscribe(({ dialog }, previous) => dialog !== previous.dialog && check()),
  );
}

function takeStoredVersion(workspace: Workspace, reopen: Reopen): void {
  const { draft, history, working, playing, dialog, isAtStep } = editorStore.get(workspace);
  if (draft === null || history === null || working > 0 || playing !== null) return;
  const [text, ...conflicting] = versionsOf(draft.id);
  if (text === undefined || text === draft.text || conflicting.length > 0) return;
  const [known, lesson] = [readLesson(draft.text), readLesson(text)];
  if (typeof known === 'string' || typeof lesson === 'string') return;
  const stored = { id: draft.id, text };
  if (withoutWording(known) === withoutWording(lesson)) {
    const present = { ...history.present, lesson };
    editorStore.set(workspace, {
      draft: stored,
      history: recordEdit(history, present, 'otherTab'),
    });
    return;
  }
  // Reopening replaces the run and closes dialogs, so it waits while the author is using them.
  if (isAtStep && dialog === null && layoutStore.getState().dialog === null)
    void reopen(stored, history.present.at);
}

/** The title and the captions do not affect the times of the steps. */
function withoutWording(lesson: Lesson): string {
  const steps = lesson.steps.map((step) => ({ ...step, text: null }));
  return JSON.stringify({ ...lesson, name: null, title: null, steps });
}
