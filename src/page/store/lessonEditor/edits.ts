/** The author's edits. Each one is checked, added to the history for Undo, and saved. */
import {
  recordEdit,
  redoEdit,
  undoEdit,
  type EditHistory,
} from '../../../content/lessons/editing/EditHistory.ts';
import {
  keepingQuestions,
  removeQuestion,
  setQuestion,
} from '../../../content/lessons/editing/editQuestions.ts';
import { addStep, moveStep, type RunPoint } from '../../../content/lessons/editing/editSteps.ts';
import {
  findAnswer,
  keepsAnswers,
  locateOutline,
} from '../../../content/lessons/editing/locateOutline.ts';
import type { Edited, Outline } from '../../../content/lessons/editing/Outline.ts';
import { offerQuestions } from '../../../content/lessons/proposal/offerQuestions.ts';
import { withQuestion } from '../../../content/lessons/proposal/withQuestion.ts';
import { ok } from '../../../model/base/Result.ts';
import type { Prediction, PredictionOption } from '../../../model/formats/lessons/Lesson.ts';
import { readLesson } from '../../../model/formats/lessons/readLesson.ts';
import { writeLesson } from '../../../model/formats/lessons/writeLesson.ts';
import type { Moment } from '../../../model/protocol/moments/Moment.ts';
import { LESSON_SEED } from '../lesson/lesson.ts';
import { readOpenRun } from '../readOpenRun.ts';
import { saveDraft } from './drafts.ts';
import { currentOutline, editorStore, perform } from './editor.ts';
import { editorHostOf, pauseRun, showStep } from './showStep.ts';
import { setUnsavedQuestion, type QuestionFields } from './unsavedQuestions.ts';
import type { Workspace } from '../session/session.ts';

/** @returns false if the lesson's file would be invalid, in which case nothing changes */
function store(workspace: Workspace, history: EditHistory): boolean {
  const text = writeLesson(history.present.lesson, 0);
  const why = readLesson(text);
  if (typeof why === 'string') editorStore.set(workspace, { problem: { code: 'invalid', why } });
  else
    editorStore.set(workspace, ({ draft }) => ({
      history,
      draft: saveDraft(draft, text),
      problem: null,
    }));
  return typeof why !== 'string';
}

/**
 * Makes an edit that needs no simulation.
 *
 * @param field names the text field in which the author is typing
 */
export function edit(
  workspace: Workspace,
  change: (outline: Outline) => Outline,
  field: string | null = null,
): void {
  const { history } = editorStore.get(workspace);
  if (history !== null) store(workspace, recordEdit(history, change(history.present), field));
}

/** Makes an edit that may be refused, and shows the step that is then selected. */
export async function tryEdit(
  workspace: Workspace,
  change: (outline: Outline) => Edited,
): Promise<boolean> {
  for (;;) {
    const before = currentOutline(workspace);
    if (before === null) return false;
    const edited = change(before);
    const isKept = edited.ok && (await keepsAnswers(workspace.ask, before, edited.value));
    const { history } = editorStore.get(workspace);
    // The author may have typed during the simulation.
    if (history?.present !== before) continue;
    if (!edited.ok || !isKept) {
      editorStore.set(workspace, { problem: { code: edited.ok ? 'answerChanges' : edited.error } });
      return false;
    }
    if (!store(workspace, recordEdit(history, edited.value))) return false;
    await showStep(workspace);
    return true;
  }
}

/** Like `tryEdit`, for a control. It closes the editor's dialog if the edit is made. */
export function applyEdit(
  workspace: Workspace,
  change: (outline: Outline) => Edited,
): Promise<void> {
  return perform(workspace, async () => {
    if (await tryEdit(workspace, change)) editorStore.set(workspace, { dialog: null });
  });
}

/**
 * Saves the question form to the selected step. If the edit is refused, the form keeps its content.
 *
 * @param fields null removes the step's question
 */
export function saveQuestion(workspace: Workspace, fields: QuestionFields | null): Promise<void> {
  return perform(workspace, async () => {
    const { draft } = editorStore.get(workspace);
    const before = currentOutline(workspace);
    const isMade = await tryEdit(workspace, (outline) =>
      fields === null
        ? ok(removeQuestion(outline))
        : setQuestion(outline, fields.prediction, outline.at + fields.revealsAfter),
    );
    if (!isMade) return;
    editorStore.set(workspace, { dialog: null });
    if (draft !== null && before !== null) setUnsavedQuestion(draft.id, before, null);
  });
}

export function selectStep(workspace: Workspace, at: number, usesOpenRun = true): Promise<void> {
  editorStore.set(workspace, ({ history }) => ({
    history: history && { ...history, present: { ...history.present, at }, field: null },
  }));
  return perform(workspace, () => showStep(workspace, usesOpenRun));
}

export function undoLessonEdit(workspace: Workspace, isRedo: boolean): Promise<void> {
  return perform(workspace, async () => {
    const { history } = editorStore.get(workspace);
    const next = history && (isRedo ? redoEdit(history) : undoEdit(history));
    if (next !== null && next !== history && store(workspace, next)) await showStep(workspace);
  });
}

/** @param moment a moment of the open run. The default is the time that is shown. */
export async function readPoint(workspace: Workspace, moment?: Moment): Promise<RunPoint | null> {
  await pauseRun(workspace);
  const open = await readOpenRun(workspace.session);
  const moments = await workspace.ask('run.moments', null);
  if (open === null || !moments.ok) return null;
  return { ...open, moments: moments.value, ...(moment && { moment, atUs: moment.atUs }) };
}

export function addStepHere(workspace: Workspace): Promise<void> {
  return perform(workspace, async () => {
    const point = await readPoint(workspace);
    if (point !== null) await tryEdit(workspace, (outline) => addStep(outline, point));
  });
}

export function moveStepTo(workspace: Workspace, moment?: Moment): Promise<void> {
  return perform(workspace, async () => {
    const point = await readPoint(workspace, moment);
    if (point !== null) await tryEdit(workspace, (outline) => moveStep(outline, point));
  });
}

export interface QuestionOffer {
  readonly answer: PredictionOption | undefined;
  /** The lesson with the question, and with a step that reveals its answer. */
  readonly edited: Edited;
  readonly prediction: Prediction;
}

/** Lists the questions that the run can answer after the selected step. */
export async function listQuestions(
  workspace: Workspace,
  outline: Outline,
): Promise<readonly QuestionOffer[]> {
  const { lesson, at } = removeQuestion(outline);
  if (lesson.branches === undefined) return [];
  const offers: QuestionOffer[] = [];
  for (const offered of await offerQuestions(workspace.ask, lesson, at)) {
    const asking = withQuestion(lesson, at, offered);
    const located = await locateOutline(editorHostOf(workspace), asking, at, LESSON_SEED);
    const answer = await findAnswer(workspace.ask, located, at);
    const { prediction } = offered;
    offers.push({ prediction, answer, edited: keepingQuestions(outline, located) });
  }
  return offers;
}
