/** Makes the link of a run that opens at a chosen moment; the page then stands where it stood. */
import type { RequestError } from '../../protocol/messages.ts';
import type { TraceEvent } from '../../protocol/Trace.ts';
import { order } from '../../store/actions.ts';
import { askHost } from '../../store/link/link.ts';
import { oneAtATime } from '../../store/oneAtATime.ts';
import { runStore } from '../../store/run.ts';
import { traceStore } from '../../store/trace.ts';

export const STARTS = ['fault', 'now', 'beginning'] as const;
export type Start = (typeof STARTS)[number];

export interface Shared {
  readonly start: Start;
  readonly link: string;
  readonly hash: string;
  readonly error: RequestError | null;
}

/** Whoever opens it sees for a moment that all was well. */
const BEFORE_US = 1_000_000;

/** When something was first broken, up to now; null = nothing was. */
export function faultMoment(events: readonly TraceEvent[], nowUs: number): number | null {
  const fault = events.find(({ kind, atUs }) => kind.startsWith('fault.') && atUs <= nowUs);
  return fault === undefined ? null : Math.max(0, fault.atUs - BEFORE_US);
}

/** @returns null when there is nothing to start from */
export function momentOf(start: Start, nowUs: number): number | null {
  if (start === 'fault') return faultMoment(traceStore.getState().list.events, nowUs);
  return start === 'now' ? nowUs : 0;
}

/** Preparations for sharing happen one after the other: each link leads through another moment. */
const inTurn = oneAtATime();

/** The run that was playing when it was held still, by its `generation`; and how many dialogs hold it. */
let interrupted = 0;
let holders = 0;

const openRun = (): number => runStore.getState().generation;

/** Holds the run still. @returns the very moment, which the page's clock may not show yet */
export function standStill(): Promise<number> {
  holders++;
  if (runStore.getState().transport.playing) interrupted = openRun();
  return inTurn(async () => {
    await askHost('transport.pause', null);
    const here = await askHost('run.attach', null);
    return here.ok ? here.value.nowUs : runStore.getState().transport.nowUs;
  });
}

/** It goes on if it was playing, unless it is held again by then. */
export function letGo(): void {
  holders--;
  void inTurn(async () => {
    if (holders > 0 || interrupted !== openRun()) return;
    interrupted = 0;
    await order('transport.play', null);
  });
}

/**
 * @param nowUs where the run stands, and stands again afterwards
 * @param isWanted false: another start was chosen meanwhile, or the dialog closed
 * @returns null when it was not wanted any more
 */
export function shareFrom(
  start: Start,
  nowUs: number,
  isWanted: () => boolean,
): Promise<Shared | null> {
  return inTurn(async () => {
    if (!isWanted()) return null;
    const run = openRun();
    const atUs = momentOf(start, nowUs) ?? nowUs;
    if (atUs !== nowUs) await askHost('transport.seek', { atUs });
    const [link, hash] = await Promise.all([askHost('run.link', null), askHost('run.hash', null)]);
    if (atUs !== nowUs && run === openRun()) await askHost('transport.seek', { atUs: nowUs });
    if (!link.ok) return { start, link: '', hash: '', error: link.error };
    const address = `${location.href.split('#')[0] ?? ''}#${link.value}`;
    return { start, link: address, hash: hash.ok ? hash.value : '', error: null };
  });
}
