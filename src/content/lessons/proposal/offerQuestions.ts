/** Lists the questions that a recorded lesson's run can answer at one of its steps. */
import { tooLargeToTry } from '../../../analysis/runs/tooLargeToTry.ts';
import { SECOND_US } from '../../../model/base/timeUnits.ts';
import type { Lesson, Prediction, StepMoment } from '../../../model/formats/lessons/Lesson.ts';
import { findPasswords } from '../../../model/formats/secrets/KnownPasswords.ts';
import type { RunFacts } from '../../../model/protocol/claims/RunFacts.ts';
import { RUN_US_MAX } from '../../../model/protocol/limits.ts';
import { keyOfMoment, type Moment } from '../../../model/protocol/moments/Moment.ts';
import { momentsUntil, positionOf, SEARCH_US, stopTimeUs } from '../findMoments.ts';
import type { Ask } from '../LessonHost.ts';
import { predictionBefore } from '../predictions.ts';
import {
  draftClientWrites,
  draftOutage,
  draftStaysUp,
  draftSuccessor,
  type QuestionDraft,
  type QuestionScene,
} from './draftQuestions.ts';
import { draftTypedWrites } from './draftTypedWrites.ts';
import { locateSteps, valueOf } from './locateSteps.ts';

export interface OfferedQuestion {
  readonly kind: QuestionDraft['kind'];
  readonly prediction: Prediction;
  /** The moment of the first step at which the answer is visible. */
  readonly revealedAt: StepMoment;
  /** The index of that step, and whether it must be inserted there. */
  readonly reveal: { readonly at: number; readonly isNew: boolean };
}

/** A new step stops at the next moment after the answer appears, if that moment is this close. */
const NEAR_US = 2 * SECOND_US;
/** If a story ends with an action, a step waits this long to show that nothing follows. */
const QUIET_US = 5 * SECOND_US;

/**
 * Offers nothing in a scripted lesson, whose run depends on the learner, in a very large run, or while another question
 * is open. @throws Error if the worker rejects the run
 */
export async function offerQuestions(
  ask: Ask,
  lesson: Lesson,
  at: number,
): Promise<readonly OfferedQuestion[]> {
  const packed = lesson.branches?.[lesson.steps[at]?.branch ?? 0];
  if (packed === undefined || isWithinQuestion(lesson, at)) return [];
  const [askedUs, ...laterUs] = listTimes(lesson, at, await locateSteps(ask, lesson));
  if (askedUs === undefined) return [];
  const run = positionOf(packed);
  if (tooLargeToTry(run.setup.processes.length) !== null) return [];
  const lastUs = Math.max(askedUs, run.inputs.at(-1)?.atUs ?? 0);
  const endUs = Math.min(RUN_US_MAX, Math.max(run.atUs, lastUs + SEARCH_US));
  const found = valueOf(await momentsUntil(ask, packed, endUs));
  const moments = found.filter(({ atUs }) => atUs <= endUs);
  if (!moments.some((moment) => leavesOutcomeOpen(moment, askedUs))) return [];
  const factsAt = async (atUs: number): Promise<RunFacts> =>
    valueOf(await ask('run.facts', { ...run, atUs, sinceUs: 0 }));
  const settledUs = Math.min(endUs, settledAtUs(moments, askedUs));
  const scene = { end: await factsAt(endUs), moments, askedUs, laterUs, settledUs };
  const passwords = Object.values(findPasswords(run)).flat() as readonly string[];
  const hasSecret = (text: string): boolean => passwords.some((one) => text.includes(one));
  const drafts = [
    draftSuccessor(scene),
    ...(await draftTypedWrites(scene, factsAt, hasSecret)),
    ...[draftClientWrites, draftStaysUp, draftOutage].map((draft) => draft(scene)),
  ];
  return drafts.flatMap((draft) => (draft === null ? [] : (place(draft, scene, lesson, at) ?? [])));
}

/** Whether a moment gives the question something to be about: a cause from now on, or a later effect. */
function leavesOutcomeOpen({ kind, atUs }: Moment, askedUs: number): boolean {
  if (['fault', 'change', 'heal', 'suspicion', 'fail', 'election'].includes(kind))
    return atUs >= askedUs;
  return ['promotion', 'recovery', 'migration', 'loss'].includes(kind) && atUs > askedUs;
}

/** Whether an earlier question is answered only at this step or later. */
function isWithinQuestion(lesson: Lesson, at: number): boolean {
  const asked = predictionBefore(lesson, at - 1);
  return asked >= 0 && !lesson.steps.slice(asked, at).some(({ reveals }) => reveals);
}

/** Lists the times of the step and of those that follow it forwards in time on its branch. */
function listTimes({ steps }: Lesson, from: number, located: readonly (Moment | null)[]): number[] {
  const times: number[] = [];
  const branch = steps[from]?.branch ?? 0;
  for (const [at, step] of steps.entries()) {
    if (at < from) continue;
    const moment = located[at];
    const atUs = moment && step.moment ? stopTimeUs(moment, step.moment) : -1;
    if ((step.branch ?? 0) !== branch || atUs < (times.at(-1) ?? 0)) break;
    times.push(atUs);
  }
  return times;
}

function settledAtUs(moments: readonly Moment[], askedUs: number): number {
  const last = moments.findLast(({ kind }) => kind !== 'command') as Moment;
  const isEnding = ['promotion', 'recovery', 'sync', 'loss'].includes(last.kind);
  return isEnding && last.atUs > askedUs ? last.atUs : Math.max(last.atUs, askedUs) + QUIET_US;
}

/** Finds the revealing step. Returns null if the answer is already visible, or if a question intervenes. */
function place(
  draft: QuestionDraft,
  scene: QuestionScene,
  { steps }: Lesson,
  at: number,
): OfferedQuestion | null {
  const { kind, prediction, visibleUs } = draft;
  const { moments, laterUs, askedUs } = scene;
  if (visibleUs <= askedUs) return null;
  const wantedUs = Math.max(visibleUs, draft.preferredUs ?? 0);
  const near = moments.find(({ atUs }) => atUs >= wantedUs && atUs <= wantedUs + NEAR_US);
  const passed = laterUs.filter((atUs) => atUs < visibleUs).length;
  const index = at + 1 + passed;
  if (steps.slice(at + 1, index).some((step) => step.prediction !== undefined)) return null;
  const nextUs = laterUs[passed] ?? Infinity;
  const newUs = Math.min(nextUs, near?.atUs ?? wantedUs);
  const step = steps[index];
  if (nextUs === newUs && step?.moment !== undefined && step.prediction === undefined)
    return { kind, prediction, revealedAt: step.moment, reveal: { at: index, isNew: false } };
  const base = moments.findLast(({ atUs }) => atUs <= newUs) as Moment;
  const offsetUs = newUs - base.atUs;
  const key = keyOfMoment(base);
  const revealedAt = offsetUs > 0 ? { ...key, offsetUs } : key;
  return { kind, prediction, revealedAt, reveal: { at: index, isNew: true } };
}
