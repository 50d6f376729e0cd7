/** Moves the open run from one of its moments to another. */
import { RUN_US_MAX } from '../../../model/protocol/limits.ts';
import type { Moment } from '../../../model/protocol/moments/Moment.ts';
import { requestOrNotify, watchPlaybackControl } from '../actions.ts';
import { notify } from '../notices.ts';
import { historyKeyOf } from '../run.ts';
import { cursorStore } from './cursor.ts';
import type { RunSession } from '../session/session.ts';
import { perRun } from '../session/scoped.ts';

const LISTED_AHEAD = 12;
const BEFORE_FAULT_US = 1_000;
/** A run that is too large to be copied plays for this long at most to find its next moment. */
const LARGE_RUN_WAIT_US = 120_000_000;

/** Pauses the run at a time, which may be beyond its head. */
export async function pauseAt(session: RunSession, atUs: number): Promise<void> {
  cursorStore.set(session, { atUs: null });
  await Promise.all([
    requestOrNotify(session, 'transport.pause', null),
    session.ask('transport.seek', { atUs }),
  ]);
}

/** Each step begins where the previous one has ended. */
const stepsOf = perRun(() => ({ queue: Promise.resolve() as Promise<unknown> }));

/** @returns false if there is no such moment, in which case the run is left as it is */
export function stepMoment(session: RunSession, isBack: boolean): Promise<boolean> {
  const steps = stepsOf(session);
  const stepped = steps.queue.then(() => stepNow(session, isBack));
  steps.queue = stepped.catch(() => {});
  return stepped;
}

/** Like `stepMoment`, but says so if there is no such moment. */
export async function stepMomentOrNotify(session: RunSession, isBack: boolean): Promise<void> {
  if (!(await stepMoment(session, isBack))) notify(isBack ? 'noEarlierMoment' : 'noLaterMoment');
}

async function stepNow(session: RunSession, isBack: boolean): Promise<boolean> {
  const history = historyKeyOf(session.state);
  const wasSteered = watchPlaybackControl(session.workspace);
  const answer = await session.ask('run.momentsAhead', { count: isBack ? 0 : 1 });
  if (wasSteered() || historyKeyOf(session.state) !== history) return true;
  if (!answer.ok) return answer.error.code === 'tooLargeToTry' && playToNextMoment(session);
  const { moments, nowUs } = answer.value;
  const moment = isBack
    ? moments.findLast(({ atUs }) => atUs < nowUs)
    : moments.find(({ atUs }) => atUs > nowUs);
  if (moment !== undefined) await pauseAt(session, moment.atUs);
  return moment !== undefined;
}

async function playToNextMoment(session: RunSession): Promise<boolean> {
  const atMostUs = Math.min(session.state.transport.nowUs + LARGE_RUN_WAIT_US, RUN_US_MAX);
  return (await requestOrNotify(session, 'transport.runUntil', { kind: 'moment', atMostUs })).ok;
}

/** Lists the open branch's moments and the upcoming ones. Returns null if they cannot be foreseen. */
export async function listWithUpcoming(session: RunSession): Promise<readonly Moment[] | null> {
  const answer = await session.ask('run.momentsAhead', { count: LISTED_AHEAD });
  return answer.ok ? answer.value.moments : null;
}

/** Returns the time just before the latest of these faults, or null if there is none. */
export function beforeLastFaultUs(moments: readonly Moment[]): number | null {
  const fault = moments.findLast(({ kind }) => kind === 'fault');
  return fault === undefined || fault.atUs === 0 ? null : Math.max(0, fault.atUs - BEFORE_FAULT_US);
}
