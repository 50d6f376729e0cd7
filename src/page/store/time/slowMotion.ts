/**
 * Automatic slow motion for failovers. After a fault, the simulation worker simulates ahead to see
 * whether a failover follows. If so, each phase of the failover is played at its own speed. By
 * default this applies only to the first failover after the page loads; the user can turn it on or
 * off permanently.
 */
import { isUserFault } from '../../../model/protocol/isUserFault.ts';
import {
  planSlowSegments,
  shortened,
  type SlowSegment,
  type SlowSegmentName,
} from '../../../content/lessons/slowSegments.ts';
import type { Claim } from '../../../model/protocol/claims/Claim.ts';
import { behaviourOf } from '../behaviourOf.ts';
import { recallOneOf, remember } from '../remembered.ts';
import type { RunState } from '../run.ts';
import { isMotionReduced } from '../settings.ts';
import { resumeFromNow } from './toNow.ts';
import { traceStore, type TraceState } from '../trace.ts';
import { watchPlaybackControl } from '../actions.ts';
import type { Workspace } from '../session/session.ts';
import { createWorkspaceStore, perWorkspace } from '../session/scoped.ts';
import { useScopedStore } from '../session/context.ts';

const SLOWING = ['first', 'always', 'never'] as const;

export interface SlowMotionState {
  readonly slows: (typeof SLOWING)[number];
  /** Whether a failover has been shown in slow motion since the page loaded. */
  readonly wasShown: boolean;
  /**
   * The slow-motion segments that are being played or shown as still frames. Empty during normal
   * playback.
   */
  readonly segments: readonly SlowSegment[];
  /** In reduced-motion mode, the times of the remaining moments, which are shown as still frames. */
  readonly keyFrames: readonly number[];
}

export const slowMotionStore = createWorkspaceStore<SlowMotionState>(() => ({
  slows: recallOneOf('slowMotion', SLOWING, 'first'),
  wasShown: false,
  segments: [],
  keyFrames: [],
}));

export function useSlowMotion<T>(select: (state: SlowMotionState) => T): T {
  return useScopedStore(slowMotionStore, select);
}

/** Whether the next failover will be slowed down. */
export function isArmed({ slows, wasShown }: SlowMotionState): boolean {
  return slows === 'always' || (slows === 'first' && !wasShown);
}

export function setSlowing(workspace: Workspace, isOn: boolean): void {
  const slows = isOn ? 'always' : 'never';
  remember('slowMotion', slows);
  slowMotionStore.set(workspace, { slows });
  if (!isOn) void endSlowMotion(workspace);
}

/**
 * Maximum cluster size for automatic slow motion. In larger clusters, simulating ahead takes too
 * long.
 */
export const SLOWED_NODES_MAX = 24;
const FAILOVER: Claim = {
  any: [{ event: 'failover.won' }, { event: 'sentinel.event', facts: { event: '+switch-master' } }],
};
const WITHIN_US = 30_000_000;
/**
 * Time allowed for all nodes to learn about the new master. Slow motion ends after this time if no
 * client write marks the recovery.
 */
const PROPAGATION_US = 100_000;
/**
 * Screen time, in seconds, for the end of a slowed failover, which is the period after the last
 * event that has its own slow-motion segment.
 */
const REST_S = 2;
/** The most screen time, in seconds, for a slow motion that the user has not asked for. */
const FIRST_S_MAX = 12;

const plansOf = perWorkspace(() => ({
  /**
   * Sequence number of the latest request to simulate ahead for a failover. The results of earlier
   * requests are discarded.
   */
  lastPlan: 0,
  plannedAt: '',
  /** The times of the moments in the segments that were planned last. */
  momentsUs: [] as readonly number[],
  /** Whether the segments were planned before the latest fault, which may prevent their failover. */
  isOutdated: false,
  /**
   * Whether a seek between slow-motion segments is in progress. The simulation worker reports no
   * active segment during the seek, although slow motion has not ended.
   */
  isPassing: false,
}));

/** Seeks to `atUs` and plays the given slow-motion segments from there. */
export async function playFrom(
  workspace: Workspace,
  atUs: number,
  legs: readonly SlowSegment[],
): Promise<void> {
  const plans = plansOf(workspace);
  slowMotionStore.set(workspace, { segments: legs, keyFrames: [] });
  const wasSteered = watchPlaybackControl(workspace);
  plans.plannedAt = branchKeyOf(workspace.session.state);
  plans.isPassing = true;
  try {
    await workspace.ask('transport.seek', { atUs });
    if (wasSteered()) slowMotionStore.set(workspace, { segments: [] });
    else await workspace.ask('transport.glide', { legs, stops: false });
  } finally {
    plans.isPassing = false;
  }
}

/**
 * Maximum age of a fault that still triggers slow motion when this module loads. The module is
 * loaded lazily, possibly after the user's first fault.
 */
const JUST_NOW_US = 1_000_000;

/** @returns a function that stops watching */
export function watchForFailovers(workspace: Workspace): () => void {
  const { nowUs } = workspace.session.state.transport;
  const { events } = traceStore.get(workspace.session).list;
  let seen = events.findLast(({ atUs }) => atUs < nowUs - JUST_NOW_US)?.seq ?? -1;
  const look = ({ list }: Pick<TraceState, 'list'>): void => {
    const fresh = list.events.slice(list.events.findLastIndex(({ seq }) => seq <= seen) + 1);
    seen = list.events.at(-1)?.seq ?? -1;
    // A rollout has many steps, which the user follows at normal speed.
    const fault = fresh.find((event) => isUserFault(event) && !/rollout|drain/.test(event.kind));
    if (fault === undefined) return;
    plansOf(workspace).isOutdated = slowMotionStore.get(workspace).segments.length > 0;
    if (isWatched(workspace)) void slowDown(workspace);
  };
  look(traceStore.get(workspace.session));
  const stops = [
    workspace.follow(traceStore.of, look),
    workspace.subscribe((run, previous) => follow(workspace, run, previous)),
  ];
  return () => stops.forEach((stop) => stop());
}

/**
 * Whether slow motion may start. It must not interfere if the user has chosen a speed, rewound or
 * is stepping.
 */
function isWatched(workspace: Workspace): boolean {
  const { transport, isLive, setup } = workspace.session.state;
  const isFree = transport.playing && (transport.speed === 1 || transport.legsLeft > 0);
  const isNow = transport.headUs - transport.nowUs < 100_000;
  const isSmall = (setup?.processes.length ?? Infinity) <= SLOWED_NODES_MAX;
  if (!behaviourOf(setup).slowsByDefault && slowMotionStore.get(workspace).slows !== 'always')
    return false;
  return !isLive && isFree && isNow && isSmall && isArmed(slowMotionStore.get(workspace));
}

async function slowDown(workspace: Workspace): Promise<void> {
  const plans = plansOf(workspace);
  const place = branchKeyOf(workspace.session.state);
  plans.plannedAt = place;
  const plan = ++plans.lastPlan;
  const wasSteered = watchPlaybackControl(workspace);
  const waits = [FAILOVER, { event: 'client.recovered' } as const];
  const ahead = await workspace.ask('run.ahead', { waits, withinUs: WITHIN_US });
  const run = workspace.session.state;
  if (branchKeyOf(run) !== place || plan !== plans.lastPlan || !ahead.ok) return;
  // Stop if the user has used the playback controls in the meantime, because slow motion would
  // resume playback and override a pause.
  if (wasSteered()) return;
  plans.isOutdated = false;
  const [wonUs, writtenUs] = ahead.value.foundUs;
  if (wonUs === undefined) return endSlowMotion(workspace);
  const endUs = writtenUs ?? wonUs + PROPAGATION_US;
  const { nowUs } = run.transport;
  // On a busy computer, the run may have passed the failover. Still frames would leave it paused in the past.
  if (isMotionReduced() && nowUs >= wonUs) return endSlowMotion(workspace);
  const latencyUs = run.setup?.network.latencyUs ?? 0;
  const { events, moments = [] } = ahead.value;
  const span = { fromUs: nowUs, untilUs: endUs, events, moments, latencyUs };
  const planned = planSlowSegments(span, REST_S);
  plans.momentsUs = moments.map(({ atUs }) => atUs).filter((atUs) => atUs > nowUs && atUs < endUs);
  const isFirst = slowMotionStore.get(workspace).slows === 'first';
  const beats = isFirst ? shortened(planned, FIRST_S_MAX) : planned;
  const keyFrames = isMotionReduced() ? [...new Set(plans.momentsUs), endUs] : [];
  slowMotionStore.set(workspace, { segments: beats, keyFrames });
  if (keyFrames.length > 0) await skipToNextMoment(workspace);
  else await workspace.ask('transport.glide', { legs: beats, stops: false });
}

/** Continues the slow motion from its next moment, or shows that moment as a still frame. */
export async function skipToNextMoment(workspace: Workspace): Promise<void> {
  const { segments, keyFrames } = slowMotionStore.get(workspace);
  const [still, ...later] = keyFrames;
  if (still !== undefined) {
    slowMotionStore.set(workspace, { keyFrames: later });
    await workspace.ask('transport.seek', { atUs: still });
    return;
  }
  const { nowUs } = workspace.session.state.transport;
  const atUs = plansOf(workspace).momentsUs.find((one) => one > nowUs) ?? Infinity;
  const rest = segments.filter(({ untilUs }) => untilUs > atUs);
  if (isMotionReduced() || isReplaying({ segments }) || rest.length === 0)
    return endSlowMotion(workspace);
  await playFrom(workspace, atUs, rest);
}

/** Ends slow motion and returns to normal playback. */
export async function endSlowMotion(workspace: Workspace): Promise<void> {
  const isReal = isReplaying(slowMotionStore.get(workspace));
  if (slowMotionStore.get(workspace).segments.length === 0) return;
  slowMotionStore.set(workspace, { segments: [], keyFrames: [], wasShown: true });
  if (isReal) await resumeFromNow(workspace.session);
  else await workspace.ask('transport.glide', { legs: [], stops: false });
}

/** Whether a failover is being replayed at real speed. */
export function isReplaying({ segments }: Pick<SlowMotionState, 'segments'>): boolean {
  return segments[0]?.name === 'real';
}

/**
 * Returns the slow-motion segment that contains the run's current time, or null if there is none.
 */
function currentSegment(
  { segments }: Pick<SlowMotionState, 'segments'>,
  { transport }: Pick<RunState, 'transport'>,
): SlowSegment | null {
  return segments.find(({ untilUs }) => transport.nowUs < untilUs) ?? segments.at(-1) ?? null;
}

/**
 * Returns the name of the part of the run (such as a failover phase) that is playing in slow
 * motion, or null at normal speed.
 */
export function slowSegmentNow(workspace: Workspace): SlowSegmentName | null {
  const beat = currentSegment(slowMotionStore.get(workspace), workspace.session.state);
  return beat === null || beat.name === 'real' ? null : beat.name;
}

/**
 * Ends slow motion when the last slow-motion segment has been played, or when the user takes over
 * playback.
 */
function follow(workspace: Workspace, run: RunState, previous: RunState): void {
  const plans = plansOf(workspace);
  const { segments, keyFrames } = slowMotionStore.get(workspace);
  if (segments.length === 0) return;
  const isOther = branchKeyOf(run) !== plans.plannedAt;
  const isSkipping = plans.isPassing || run.transport.seeking || previous.transport.seeking;
  const isReal = isReplaying({ segments });
  const { legsLeft, playing, nowUs } = run.transport;
  if (plans.isOutdated && !isReal && !previous.transport.playing && isWatched(workspace))
    void slowDown(workspace);
  // On a busy computer, the run may pass the whole failover before its segments reach the worker.
  const isMissed =
    !isReal &&
    playing &&
    keyFrames.length === 0 &&
    segments.every(({ untilUs }) => untilUs < nowUs);
  const isPlayed = legsLeft === 0 && (previous.transport.legsLeft > 0 || isMissed);
  const isLeft = isMotionReduced() && !isReal && keyFrames.length === 0 && run.transport.playing;
  if (!isOther && !isLeft && (!isPlayed || isSkipping)) return;
  if (isReal && !isOther) return void endSlowMotion(workspace);
  slowMotionStore.set(workspace, { segments: [], keyFrames: [], wasShown: true });
}

/** Returns a key that identifies the open run and the current branch of its history. */
export function branchKeyOf({ visitId, transport }: RunState): string {
  return `${visitId}/${transport.branch}`;
}
