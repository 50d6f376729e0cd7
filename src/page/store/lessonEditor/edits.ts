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
import { askHost } from '../link/link.ts';
import { readOpenRun } from '../readOpenRun.ts';
import { saveDraft } from './drafts.ts';
import { currentOutline, editorStore, perform } from './editor.ts';
import { EDITOR_HOST, pauseRun, showStep } from './showStep.ts';
import { setUnsavedQuestion, type QuestionFields } from './unsavedQuestions.ts';

/** @returns false if the lesson's file would be invalid, in which case nothing changes */
function store(history: EditHistory): boolean {
  const text = writeLesson(history.present.lesson, 0);
  const why = readLesson(text);
  if (typeof why === 'string') editorStore.setState({ problem: { code: 'invalid', why } });
  else
    editorStore.setState(({ draft }) => ({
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
export function edit(change: (outline: Outline) => Outline, field: string | null = null): void {
  const { history } = editorStore.getState();
  if (history !== null) store(recordEdit(history, change(history.present), field));
}

/** Makes an edit that may be refused, and shows the step that is then selected. */
export async function tryEdit(change: (outline: Outline) => Edited): Promise<boolean> {
  for (;;) {
    const before = currentOutline();
    if (before === null) return false;
    const edited = change(before);
    const isKept = edited.ok && (await keepsAnswers(askHost, before, edited.value));
    const { history } = editorStore.getState();
    // The author may have typed during the simulation.
    if (history?.present !== before) continue;
    if (!edited.ok || !isKept) {
      editorStore.setState({ problem: { code: edited.ok ? 'answerChanges' : edited.error } });
      return false;
    }
    if (!store(recordEdit(history, edited.value))) return false;
    await showStep();
    return true;
  }
}

/** Like `tryEdit`, for a control. It closes the editor's dialog if the edit is made. */
export function applyEdit(change: (outline: Outline) => Edited): Promise<void> {
  return perform(async () => {
    if (await tryEdit(change)) editorStore.setState({ dialog: null });
  });
}

/**
 * Saves the question form to the selected step. If the edit is refused, the form keeps its content.
 *
 * @param fields null removes the step's question
 */
export function saveQuestion(fields: QuestionFields | null): Promise<void> {
  return perform(async () => {
    const { draft } = editorStore.getState();
    const before = currentOutline();
    const isMade = await tryEdit((outline) =>
      fields === null
        ? ok(removeQuestion(outline))
        : setQuestion(outline, fields.prediction, outline.at + fields.revealsAfter),
    );
    if (!isMade) return;
    editorStore.setState({ dialog: null });
    if (draft !== null && before !== null) setUnsavedQuestion(draft.id, before, null);
  });
}

export function selectStep(at: number, usesOpenRun = true): Promise<void> {
  editorStore.setState(({ history }) => ({
    history: history && { ...history, present: { ...history.present, at }, field: null },
  }));
  return perform(() => showStep(usesOpenRun));
}

export function undoLessonEdit(isRedo: boolean): Promise<void> {
  return perform(async () => {
    const { history } = editorStore.getState();
    const next = history && (isRedo ? redoEdit(history) : undoEdit(history));
    if (next !== null && next !== history && store(next)) await showStep();
  });
}

/** @param moment a moment of the open run. The default is the time that is shown. */
export async function readPoint(moment?: Moment): Promise<RunPoint | null> {
  await pauseRun();
  const open = await readOpenRun();
  const moments = await askHost('run.moments', null);
  if (open === null || !moments.ok) return null;
  return { ...open, moments: moments.value, ...(moment && { moment, atUs: moment.atUs }) };
}

export function addStepHere(): Promise<void> {
  return perform(async () => {
    const point = await readPoint();
    if (point !== null) await tryEdit((outline) => addStep(outline, point));
  });
}

export function moveStepTo(moment?: Moment): Promise<void> {
  return perform(async () => {
    const point = await readPoint(moment);
    if (point !== null) await tryEdit((outline) => moveStep(outline, point));
  });
}

export interface QuestionOffer {
  readonly answer: PredictionOption | undefined;
  /** The lesson with the question, and with a step that reveals its answer. */
  readonly edited: Edited;
  readonly prediction: Prediction;
}

/** Lists the questions that the run can answer after the selected step. */
export async function listQuestions(outline: Outline): Promise<readonly QuestionOffer[]> {
  const { lesson, at } = removeQuestion(outline);
  if (lesson.branches === undefined) return [];
  const offers: QuestionOffer[] = [];
  for (const offered of await offerQuestions(askHost, lesson, at)) {
    const asking = withQuestion(lesson, at, offered);
    const located = await locateOutline(EDITOR_HOST, asking, at, LESSON_SEED);
    const answer = await findAnswer(askHost, located, at);
    const { prediction } = offered;
    offers.push({ prediction, answer, edited: keepingQuestions(outline, located) });
  }
  return offers;
}
