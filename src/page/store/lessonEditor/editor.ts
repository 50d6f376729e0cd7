/** The state of the lesson editor. */
import type { EditHistory } from '../../../content/lessons/editing/EditHistory.ts';
import type { Outline, EditRefusal } from '../../../content/lessons/editing/Outline.ts';
import { shownAt } from '../../../model/formats/lessons/stepParts.ts';
import { chooseSuspectOfStep } from '../chooseSuspect.ts';
import { setHighlights } from '../lesson/highlights.ts';
import { isLessonOpen, lessonStore } from '../lesson/lesson.ts';
import { notify } from '../notices.ts';
import { oneAtATime } from '../oneAtATime.ts';
import { historyKeyOf } from '../run.ts';
import type { LessonDraft } from './drafts.ts';
import { DRAFT_ADDRESS, editedLessonStore } from './editedLesson.ts';
import type { Workspace } from '../session/session.ts';
import { createWorkspaceStore, perWorkspace } from '../session/scoped.ts';
import { useScopedStore } from '../session/context.ts';

/** The reason why the latest edit was not made. */
export type EditProblem =
  | { readonly code: EditRefusal | 'setByCommand' }
  | { readonly code: 'invalid'; readonly why: string };

interface EditorState {
  /** Null while the editor is closed. */
  readonly history: EditHistory | null;
  readonly draft: LessonDraft | null;
  /** The `positionKeyOf` the run when it showed the selected step. */
  readonly stepKey: string | null;
  /** The number of the editor's operations that are waiting for the simulation. */
  readonly working: number;
  /** Whether the run shows the selected step, or is on its way there. Otherwise the author has moved it. */
  readonly isAtStep: boolean;
  readonly problem: EditProblem | null;
  readonly dialog: 'question' | 'again' | null;
  /** How the lesson is being played, while the editor waits behind it. */
  readonly playing: 'preview' | 'presentation' | null;
}

export const editorStore = createWorkspaceStore<EditorState>(
  () => ({
    history: null,
    draft: null,
    stepKey: null,
    working: 0,
    isAtStep: false,
    problem: null,
    dialog: null,
    playing: null,
  }),
  watchEditorState,
);

export function useEditor<T>(select: (state: EditorState) => T): T {
  return useScopedStore(editorStore, select);
}

export function currentOutline(workspace: Workspace): Outline | null {
  return editorStore.get(workspace).history?.present ?? null;
}

export function openEditorDialog(workspace: Workspace, dialog: EditorState['dialog']): void {
  editorStore.set(workspace, { dialog, problem: null });
}

const inTurnOf = perWorkspace(() => oneAtATime());

/** Runs the editor's operations one after another, because each of them may move the run. */
export async function perform(workspace: Workspace, operation: () => Promise<void>): Promise<void> {
  editorStore.set(workspace, ({ working }) => ({ working: working + 1, problem: null }));
  try {
    await inTurnOf(workspace)(operation);
  } catch (thrown) {
    const text = thrown instanceof Error ? thrown.message : String(thrown);
    notify('problem', 'bad', { text }, text);
  } finally {
    editorStore.set(workspace, ({ working }) => ({ working: working - 1 }));
    followRun(workspace);
  }
}

/** Returns a key that changes when the user acts in the run, or moves it to another time. */
export function positionKeyOf(
  workspace: Workspace,
  atUs: number,
  run = workspace.session.state,
): string {
  return `${historyKeyOf(run)}@${atUs}`;
}

function followRun(workspace: Workspace): void {
  const { history, stepKey, working, isAtStep: was } = editorStore.get(workspace);
  if (history === null || working > 0) return;
  const { playing, nowUs } = workspace.session.state.transport;
  const isAtStep = !playing && stepKey === positionKeyOf(workspace, nowUs);
  if (isAtStep !== was) editorStore.set(workspace, { isAtStep });
}

function watchEditorState(workspace: Workspace): void {
  workspace.subscribe(() => followRun(workspace));
  publishEdits(workspace);
  editedLessonStore.subscribe(workspace, ({ lesson }) => {
    if (lesson === null && currentOutline(workspace) !== null) closeEditor(workspace);
  });
}

/** Passes the lesson to the page's address and to Share, and the selected step to the picture. */
function publishEdits(workspace: Workspace): void {
  editorStore.subscribe(workspace, ({ history, draft, isAtStep, playing }, previous) => {
    const outline = history?.present;
    if (outline === undefined && previous.history === null) return;
    const link = outline ? `${DRAFT_ADDRESS}${draft?.id}/${outline.at + 1}` : '';
    const lesson = outline?.lesson ?? null;
    const known = editedLessonStore.get(workspace);
    if (known.lesson !== lesson || known.link !== link)
      editedLessonStore.set(workspace, { lesson, link });
    const shown = isAtStep && playing === null ? outline : undefined;
    const stepParts = shown ? shownAt(shown.lesson, shown.at) : null;
    if (stepParts !== lessonStore.get(workspace).stepParts)
      lessonStore.set(workspace, { stepParts });
    if (isLessonOpen(lessonStore.get(workspace))) return;
    const step = shown?.lesson.steps[shown.at];
    setHighlights(workspace, step?.highlights ?? []);
    chooseSuspectOfStep(workspace, step);
  });
}

export function closeEditor(workspace: Workspace): void {
  editorStore.set(workspace, ({ working }) => ({
    ...editorStore.of(workspace).getInitialState(),
    working,
  }));
}
