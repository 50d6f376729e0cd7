/**
 * Slows down what matters: when something breaks, the host is asked whether a failover comes of it, and the way there is
 * played beat by beat. On for the first failover of a visit, until somebody switches it on or off for good.
 */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { planBeats, stillOf, type Beat } from '../../lessons/beats.ts';
import type { Claim } from '../../protocol/claims/Claim.ts';
import { askHost } from '../link/link.ts';
import { recallOneOf, remember } from '../remembered.ts';
import { runStore, type RunState } from '../run.ts';
import { isMotionReduced } from '../settings.ts';
import { goOnFromNow } from './toNow.ts';
import { traceStore, type TraceState } from '../trace.ts';
import { watchSteering } from '../actions.ts';

const SLOWING = ['first', 'always', 'never'] as const;

export interface SlowMotionState {
  readonly slows: (typeof SLOWING)[number];
  /** The first failover of this visit is over. */
  readonly wasShown: boolean;
  /** The beats that are being played, or shown in stills; empty = time goes on as it is. */
  readonly beats: readonly Beat[];
  /** Moments still to be shown, where movement is not wanted. */
  readonly stills: readonly number[];
}

export const slowMotionStore = createStore<SlowMotionState>()(() => ({
  slows: recallOneOf('slowMotion', SLOWING, 'first'),
  wasShown: false,
  beats: [],
  stills: [],
}));

export function useSlowMotion<T>(select: (state: SlowMotionState) => T): T {
  return useStore(slowMotionStore, select);
}

/** Whether the next failover will be slowed down. */
export function isArmed({ slows, wasShown }: SlowMotionState): boolean {
  return slows === 'always' || (slows === 'first' && !wasShown);
}

export function setSlowing(isOn: boolean): void {
  const slows = isOn ? 'always' : 'never';
  remember('slowMotion', slows);
  slowMotionStore.setState({ slows });
  if (!isOn) void endBeats();
}

/** Larger clusters take too long to look ahead in. */
export const SLOWED_NODES_MAX = 24;
const FAILOVER: Claim = {
  any: [{ event: 'failover.won' }, { event: 'sentinel.event', facts: { event: '+switch-master' } }],
};
const WITHIN_US = 30_000_000;
/** Until then everybody has heard of the new master, also where no client ever failed. */
const NEWS_US = 100_000;
/** For what no mark of the table ends. */
const REST_S = 2;

/** Number of the latest look ahead: whatever happened since makes another future. */
let lastPlan = 0;
let plannedAt = '';
/** Between two beats that somebody does not wait for, the host plays none. */
let isPassing = false;

/** Plays these beats from another moment on. */
export async function playFrom(atUs: number, legs: readonly Beat[]): Promise<void> {
  slowMotionStore.setState({ beats: legs, stills: [] });
  const wasSteered = watchSteering();
  plannedAt = placeOf(runStore.getState());
  isPassing = true;
  try {
    await askHost('transport.seek', { atUs });
    if (wasSteered()) slowMotionStore.setState({ beats: [] });
    else await askHost('transport.glide', { legs, stops: false });
  } finally {
    isPassing = false;
  }
}

/** A fault within the page's first second may come before this part of the page does. */
const JUST_NOW_US = 1_000_000;

/** @returns stops watching */
export function watchForFailovers(): () => void {
  const { nowUs } = runStore.getState().transport;
  const { events } = traceStore.getState().list;
  let seen = events.findLast(({ atUs }) => atUs < nowUs - JUST_NOW_US)?.seq ?? -1;
  const look = ({ list }: Pick<TraceState, 'list'>): void => {
    const fresh = list.events.slice(list.events.findLastIndex(({ seq }) => seq <= seen) + 1);
    seen = list.events.at(-1)?.seq ?? -1;
    const fault = fresh.find(({ kind }) => kind.startsWith('fault.'));
    if (fault !== undefined && isWatched()) void slowDown();
  };
  look(traceStore.getState());
  const stops = [traceStore.subscribe(look), runStore.subscribe(follow)];
  return () => stops.forEach((stop) => stop());
}

/** A person who chose a speed, looks back or steps does not want to be led. */
function isWatched(): boolean {
  const { transport, isLive, setup } = runStore.getState();
  const isFree = transport.playing && (transport.speed === 1 || transport.legsLeft > 0);
  const isNow = transport.headUs - transport.nowUs < 100_000;
  const isSmall = (setup?.processes.length ?? Infinity) <= SLOWED_NODES_MAX;
  return !isLive && isFree && isNow && isSmall && isArmed(slowMotionStore.getState());
}

async function slowDown(): Promise<void> {
  const place = placeOf(runStore.getState());
  plannedAt = place;
  const plan = ++lastPlan;
  const wasSteered = watchSteering();
  const waits = [FAILOVER, { event: 'client.recovered' } as const];
  const ahead = await askHost('run.ahead', { waits, withinUs: WITHIN_US });
  const run = runStore.getState();
  if (placeOf(run) !== place || plan !== lastPlan || !ahead.ok) return;
  // Slow motion plays the run, which would undo a pause.
  if (wasSteered()) return;
  const [wonUs, writtenUs] = ahead.value.foundUs;
  if (wonUs === undefined) return endBeats();
  const endUs = writtenUs ?? wonUs + NEWS_US;
  const { nowUs } = run.transport;
  const latencyUs = run.setup?.network.latencyUs ?? 0;
  const { events } = ahead.value;
  const beats = planBeats({ fromUs: nowUs, untilUs: endUs, events, latencyUs }, REST_S);
  if (isMotionReduced()) return showStills(nowUs, beats);
  slowMotionStore.setState({ beats, stills: [] });
  await askHost('transport.glide', { legs: beats, stops: false });
}

async function showStills(fromUs: number, beats: readonly Beat[]): Promise<void> {
  const stills = beats.map((beat, at) => stillOf(beats[at - 1]?.untilUs ?? fromUs, beat));
  slowMotionStore.setState({ beats, stills });
  await nextBeat();
}

/** Passes what is left of this beat, or turns to the next still. */
export async function nextBeat(): Promise<void> {
  const { beats, stills } = slowMotionStore.getState();
  const [still, ...later] = stills;
  if (still !== undefined) {
    slowMotionStore.setState({ stills: later });
    await askHost('transport.seek', { atUs: still });
    return;
  }
  const current = currentBeat(slowMotionStore.getState(), runStore.getState());
  const rest = beats.slice(beats.findIndex((beat) => beat === current) + 1);
  if (isMotionReduced() || current === null || rest.length === 0) return endBeats();
  await playFrom(current.untilUs, rest);
}

/** Time goes on as it is. */
export async function endBeats(): Promise<void> {
  const isReal = isReplaying(slowMotionStore.getState());
  if (slowMotionStore.getState().beats.length === 0) return;
  slowMotionStore.setState({ beats: [], stills: [], wasShown: true });
  if (isReal) await goOnFromNow();
  else await askHost('transport.glide', { legs: [], stops: false });
}

/** Whether the beats that were shown are being seen again as fast as they were. */
export function isReplaying({ beats }: Pick<SlowMotionState, 'beats'>): boolean {
  return beats[0]?.name === 'real';
}

/** The beat in which the run stands. */
export function currentBeat(
  { beats }: Pick<SlowMotionState, 'beats'>,
  { transport }: Pick<RunState, 'transport'>,
): Beat | null {
  return beats.find(({ untilUs }) => transport.nowUs < untilUs) ?? beats.at(-1) ?? null;
}

/** The host has played the last beat, or somebody took time into their own hands. */
function follow(run: RunState, former: RunState): void {
  const { beats, stills } = slowMotionStore.getState();
  if (beats.length === 0) return;
  const isOther = placeOf(run) !== plannedAt;
  const isPlayed = former.transport.legsLeft > 0 && run.transport.legsLeft === 0;
  const isSkipping = isPassing || run.transport.seeking || former.transport.seeking;
  const isReal = isReplaying({ beats });
  const isLeft = isMotionReduced() && !isReal && stills.length === 0 && run.transport.playing;
  if (!isOther && !isLeft && (!isPlayed || isSkipping)) return;
  if (isReal && !isOther) return void endBeats();
  slowMotionStore.setState({ beats: [], stills: [], wasShown: true });
}

/** Run and branch. */
export function placeOf({ generation, transport }: RunState): string {
  return `${generation}/${transport.branch}`;
}
