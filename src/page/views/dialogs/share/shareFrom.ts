/**
 * Creates a share link that opens the run at a chosen time. This requires seeking to that time, so
 * the previous playback position is restored afterwards.
 */
import { isUserFault } from '../../../../model/protocol/isUserFault.ts';
import type { Answer, RequestError } from '../../../../model/protocol/messages.ts';
import type { PairedRun } from '../../../../model/protocol/RunPair.ts';
import type { TraceEvent } from '../../../../model/protocol/Trace.ts';
import { requestOrNotify } from '../../../store/actions.ts';
import { oneAtATime } from '../../../store/oneAtATime.ts';
import { traceStore } from '../../../store/trace.ts';
import type { RunSession } from '../../../store/session/session.ts';
import { perRun } from '../../../store/session/scoped.ts';

export const STARTS = ['fault', 'now', 'beginning'] as const;
export type ShareStart = (typeof STARTS)[number];

export interface Shared {
  readonly start: ShareStart;
  /** The run with placeholders for its passwords, or null for the run as it is. */
  readonly masked: PairedRun | null;
  readonly link: string;
  readonly error: RequestError | null;
}

/**
 * The link opens this long before the fault, so that the recipient sees the healthy state first.
 */
const BEFORE_US = 1_000_000;

/**
 * Returns the time at which to open the run just before its first fault, or null if there has been
 * no fault.
 */
export function firstFaultUs(events: readonly TraceEvent[], nowUs: number): number | null {
  const fault = events.find((event) => isUserFault(event) && event.atUs <= nowUs);
  return fault === undefined ? null : Math.max(0, fault.atUs - BEFORE_US);
}

/** @returns null if the run has no such starting point */
export function startTimeOf(session: RunSession, start: ShareStart, nowUs: number): number | null {
  if (start === 'fault') return firstFaultUs(traceStore.get(session).list.events, nowUs);
  return start === 'now' ? nowUs : 0;
}

const sharingOf = perRun(() => ({
  /**
   * Create share links one at a time, because creating a link seeks the simulation to that link's
   * start time.
   */
  inTurn: oneAtATime(),
  /** Whether the run was playing when it was paused for sharing. */
  wasPlaying: false,
  /** The number of share dialogs that keep the run paused. */
  holders: 0,
}));

/**
 * Pauses the run for sharing.
 *
 * @returns the exact virtual time at which it paused, which the page's clock may not show yet
 */
export function pauseForSharing(session: RunSession): Promise<number> {
  const sharing = sharingOf(session);
  sharing.holders++;
  if (session.state.transport.playing) sharing.wasPlaying = true;
  return sharing.inTurn(async () => {
    await session.ask('transport.pause', null);
    const here = await session.ask('run.attach', null);
    return here.ok ? here.value.nowUs : session.state.transport.nowUs;
  });
}

/** Resumes the run if it was playing, unless it has been paused for sharing again. */
export function resumeAfterSharing(session: RunSession): void {
  const sharing = sharingOf(session);
  sharing.holders--;
  void sharing.inTurn(async () => {
    if (sharing.holders > 0 || !sharing.wasPlaying) return;
    sharing.wasPlaying = false;
    await requestOrNotify(session, 'transport.play', null);
  });
}

/**
 * @param nowUs the run's current time, which is restored afterwards
 * @param isWanted returns false if another start time was chosen or the dialog was closed
 * @returns null if the link is no longer needed
 */
export function shareFrom(
  session: RunSession,
  start: ShareStart,
  nowUs: number,
  masked: Shared['masked'],
  isWanted: () => boolean,
): Promise<Shared | null> {
  return sharingOf(session).inTurn(async () => {
    if (!isWanted()) return null;
    const link = await askAtStart(session, 'run.link', start, nowUs, masked);
    if (!link.ok) return { start, masked, link: '', error: link.error };
    const address = `${location.href.split('#')[0] ?? ''}#${link.value}`;
    return { start, masked, link: address, error: null };
  });
}

/** Returns the JSON file of the run, which opens at the chosen time. */
export function runFileFrom(
  session: RunSession,
  start: ShareStart,
  nowUs: number,
  masked: Shared['masked'],
): Promise<Answer<string>> {
  return sharingOf(session).inTurn(() => askAtStart(session, 'run.file', start, nowUs, masked));
}

async function askAtStart(
  session: RunSession,
  name: 'run.link' | 'run.file',
  start: ShareStart,
  nowUs: number,
  masked: Shared['masked'],
): Promise<Answer<string>> {
  const atUs = startTimeOf(session, start, nowUs) ?? nowUs;
  if (atUs !== nowUs) await session.ask('transport.seek', { atUs });
  const answer = await session.ask(name, masked);
  if (atUs !== nowUs) await session.ask('transport.seek', { atUs: nowUs });
  return answer;
}
