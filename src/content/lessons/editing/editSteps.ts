/** Adds, moves and deletes steps. No other step changes its time, its run or its picture. */
import { must } from '../../../model/base/assert.ts';
import { fail } from '../../../model/base/Result.ts';
import type { Lesson, Step, StepMoment } from '../../../model/formats/lessons/Lesson.ts';
import { SUGGESTED_TEXT } from '../../../model/formats/lessons/placeholders.ts';
import { branchOf, packBranch } from '../../../model/formats/lessons/recordedBranches.ts';
import { shownAt } from '../../../model/formats/lessons/stepParts.ts';
import { isSameMoment, keyOfMoment, type Moment } from '../../../model/protocol/moments/Moment.ts';
import type { RunPosition } from '../../../model/protocol/RunPosition.ts';
import { predictionBefore } from '../predictions.ts';
import { suggestedView } from '../proposal/suggestedView.ts';
import { agreeUntil } from './agreeUntil.ts';
import { partsWithView, viewOf } from './editPicture.ts';
import { isDecidedByRun, keepingQuestions, rowsWithoutQuestion } from './editQuestions.ts';
import {
  branchIndexOf,
  onBranch,
  rowsOf,
  withRows,
  type Edited,
  type Outline,
  type Row,
} from './Outline.ts';

/** A time in the author's run. */
export interface RunPoint {
  /** Its `atUs` is the time up to which the run has been simulated. */
  readonly run: RunPosition;
  readonly moments: readonly Moment[];
  readonly atUs: number;
  /** The moment that the author chose. The default is the nearest earlier one. */
  readonly moment?: Moment;
}

/** The editor shows a step this much later, so that an input of the author comes after the step. */
export const AFTER_STEP_US = 1;

function rowAt(
  { moments, atUs, moment: chosen }: RunPoint,
  step: Step,
): Omit<Row, 'shown'> & { moment: Moment } {
  const earlier = moments.findLast((one) => one.atUs <= atUs);
  const moment = must(chosen ?? earlier ?? moments[0], 'a run begins with a moment');
  const distanceUs = atUs - moment.atUs;
  const offsetUs = distanceUs === AFTER_STEP_US ? 0 : distanceUs;
  const key: StepMoment = { ...keyOfMoment(moment), ...(offsetUs !== 0 && { offsetUs }) };
  return { step: { ...step, moment: key }, moment, atUs: moment.atUs + offsetUs };
}

export function addStep(outline: Outline, point: RunPoint): Edited {
  const row = rowAt(point, { text: SUGGESTED_TEXT });
  const hasCommands = point.moments.some(({ kind }) => kind === 'command');
  const suggested = suggestedView(row.moment, hasCommands);
  // An author who has switched to the mesh follows the messages of the whole failover there.
  const keepsMesh =
    viewOf(shownAt(outline.lesson, outline.at)) === 'mesh' && suggested.includes('opinions');
  const shows = keepsMesh ? partsWithView(suggested, 'mesh') : suggested;
  const step = { ...row.step, shows };
  return insert(outline, rowsOf(outline), { ...row, step, shown: shows }, point);
}

/** Whether the selected step can stop at another moment. */
export function isMovable({ lesson, at }: Outline): boolean {
  const step = lesson.steps[at];
  return step?.moment !== undefined && !isNeeded(lesson, at);
}

/** Moves the selected step, with its caption, its picture and its question. */
export function moveStep(outline: Outline, point: RunPoint): Edited {
  const rows = rowsOf(outline);
  const old = rows[outline.at];
  if (old === undefined || !isMovable(outline)) return fail('neededByLaterSteps');
  return insert(
    outline,
    rows.toSpliced(outline.at, 1),
    { ...old, ...rowAt(point, old.step) },
    point,
  );
}

/** Deletes the selected step. If that step reveals an answer, the next one does so instead. */
export function deleteStep(outline: Outline): Edited {
  const { lesson, at } = outline;
  if (lesson.steps.length === 1) return fail('onlyStep');
  if (isNeeded(lesson, at)) return fail('neededByLaterSteps');
  const rows = rowsWithoutQuestion(outline);
  const { prediction } = lesson.steps[predictionBefore(lesson, at)] ?? {};
  const canPassOn = prediction && (lesson.branches !== undefined || !isDecidedByRun(prediction));
  const next = rows[at + 1];
  const heir =
    rows[at]?.step.reveals && canPassOn && next !== undefined && !next.step.prediction
      ? rows.with(at + 1, { ...next, step: { ...next.step, reveals: true } })
      : rows;
  const left = heir.toSpliced(at, 1);
  return keepingQuestions(outline, withRows(lesson, left, Math.min(at, left.length - 1)));
}

/** Whether a step acts on the run, or advances it to the time that the next step shares. */
function isNeeded({ steps }: Lesson, at: number): boolean {
  const step = steps[at];
  const next = steps[at + 1];
  if (step === undefined) return false;
  if ((step.actions ?? step.again ?? step.world) !== undefined) return true;
  const sharesTime = next !== undefined && (next.waits ?? next.moment ?? next.again) === undefined;
  return sharesTime && (step.waits ?? step.moment) !== undefined;
}

function insert(outline: Outline, rows: readonly Row[], row: Row, point: RunPoint): Edited {
  if (outline.lesson.branches !== undefined)
    return keepingQuestions(outline, insertRecorded(outline, rows, row, point));
  const at = placeInScript(rows, outline.at, point);
  if (at < 0) return fail('outsideScript');
  const placed = rows.toSpliced(at, 0, { ...row, run: point.run });
  return keepingQuestions(outline, withRows(outline.lesson, placed, at));
}

function insertRecorded(
  { lesson, at: selected }: Outline,
  rows: readonly Row[],
  row: Row,
  point: RunPoint,
): Outline {
  const { branches = [] } = lesson;
  const own = branchIndexOf(lesson.steps[selected]);
  const order = [own, ...[...branches.keys()].toReversed()];
  const rowsOn = (index: number): Row[] => rows.filter(({ step }) => branchIndexOf(step) === index);
  const extended = order.find((index) =>
    isExtendedBy(branchOf(lesson, index), rowsOn(index), point),
  );
  const shared = order.find((index) => contains(branchOf(lesson, index), point));
  const branch = extended ?? shared ?? branches.length;
  const isRecorded = extended !== undefined || shared === undefined;
  const packed = isRecorded ? branches.toSpliced(branch, 1, packBranch(point.run)) : branches;
  const isOwn = ({ step }: Row): boolean => branchIndexOf(step) === branch;
  const earlier = rows.findLastIndex((one) => isOwn(one) && (one.atUs ?? 0) <= (row.atUs ?? 0));
  const first = rows.findIndex(isOwn);
  // A step that is moved keeps its place if it is the only one of its branch.
  const alone = branch === own ? selected : rows.length;
  const at = earlier >= 0 ? earlier + 1 : first >= 0 ? first : alone;
  const placed = rows.toSpliced(at, 0, { ...row, step: onBranch(row.step, branch) });
  return withRows({ ...lesson, branches: packed }, placed, at);
}

/** Whether the author's run can replace a branch, because each step of the branch stays the same. */
function isExtendedBy(branch: RunPosition | null, rows: readonly Row[], point: RunPoint): boolean {
  const lastUs = Math.max(-1, ...rows.map(({ atUs }) => atUs ?? Infinity));
  const isKept = ({ moment }: Row): boolean =>
    point.moments.some((one) => moment && isSameMoment(one, moment) && one.atUs === moment.atUs);
  if (branch === null || point.run.atUs < lastUs) return false;
  return agreeUntil(branch, point.run, lastUs) && rows.every(isKept);
}

/** Whether a branch passes through the same state as the author's run. */
function contains(branch: RunPosition | null, { run, atUs, moment }: RunPoint): boolean {
  const untilUs = Math.max(atUs, moment?.atUs ?? 0);
  return branch !== null && untilUs <= branch.atUs && agreeUntil(branch, run, untilUs);
}

/** @returns the index for a new step between two steps of the script, or -1 if the run has left it */
function placeInScript(rows: readonly Row[], selected: number, { run, atUs }: RunPoint): number {
  const fits = (before: Row, at: number): boolean => {
    const next = rows[at + 1];
    const fromUs = before.atUs ?? Infinity;
    if (before.step.actions ? atUs <= fromUs + AFTER_STEP_US : atUs < fromUs) return false;
    if (next === undefined || next.step.again !== undefined)
      return !before.step.actions && before.run !== undefined && agreeUntil(before.run, run, atUs);
    return atUs < (next.atUs ?? -1) && next.run !== undefined && agreeUntil(next.run, run, atUs);
  };
  const places = rows.flatMap((row, at) => (fits(row, at) ? [at + 1] : []));
  return places.find((at) => at > selected) ?? places.at(-1) ?? -1;
}
