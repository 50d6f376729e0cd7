import { editorStore } from '../../store/lessonEditor/editor.ts';
import { addStepHere, undoLessonEdit } from '../../store/lessonEditor/edits.ts';
import { layoutStore } from '../../store/layout.ts';
import { settingsStore } from '../../store/settings.ts';
import type { Workspace } from '../../store/session/session.ts';

const OWNS_KEYS =
  'input:not([type="range"], [type="checkbox"]), textarea, select, [data-editor], [role="menu"], [role="dialog"]';

/**
 * N adds a step. While the picture shows a step, the keys for Undo and Redo apply to the lesson.
 * Otherwise the author has been acting in the run, and they apply to the run.
 *
 * @returns a function that removes the listener
 */
export function listenForEditorKeys(workspace: Workspace): () => void {
  const onKey = (event: KeyboardEvent): void => {
    const isOwned = event.target instanceof Element && event.target.closest(OWNS_KEYS) !== null;
    const action =
      isOwned || layoutStore.getState().dialog !== null ? null : actionOf(workspace, event);
    if (action === null) return;
    event.preventDefault();
    event.stopPropagation();
    if (!event.repeat) void action();
  };
  addEventListener('keydown', onKey, true);
  return () => removeEventListener('keydown', onKey, true);
}

function actionOf(workspace: Workspace, event: KeyboardEvent): (() => Promise<void>) | null {
  const { isAtStep, history } = editorStore.get(workspace);
  const key = event.key.toLowerCase();
  if (event.altKey) return null;
  if (event.ctrlKey || event.metaKey) {
    const isUndoKey = key === 'z' || (key === 'y' && event.ctrlKey);
    return isUndoKey && isAtStep
      ? () => undoLessonEdit(workspace, key === 'y' || event.shiftKey)
      : null;
  }
  const canAdd = settingsStore.getState().hasLetterKeys && !history?.present.lesson.challenge;
  return key === 'n' && !event.shiftKey && canAdd ? () => addStepHere(workspace) : null;
}
