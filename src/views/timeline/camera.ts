/** The timeline's camera: its time range, its scroll position, and whether it follows playback. */
import { createStore } from 'zustand/vanilla';
import { useStore } from 'zustand';
import { isLargeCluster } from '../../charts/large/isLargeCluster.ts';
import {
  FOLLOWED_SPAN_US,
  fitView,
  followView,
  panView,
  revealTime,
  spanAtSpeed,
  zoomView,
} from '../../charts/time/TimeView.ts';
import type { TimeBounds, TimeView } from '../../charts/time/TimeView.ts';
import { runStore, type RunState } from '../../store/run.ts';
import { futureStore } from '../../store/time/future.ts';
import { runClock } from '../../store/time/runClock.ts';

export interface Camera {
  readonly view: TimeView;
  readonly scrollPx: number;
  readonly isFollowing: boolean;
}

/**
 * Minimum time span to show when zooming to an event's causes, so that a short chain of causes is
 * shown in context.
 */
const SPAN_LEAST_US = 1_000_000;

/**
 * The fraction of the timeline's width used for a what-if simulation, which is drawn to the right
 * of the current time.
 */
const FUTURE_SHARE = 0.45;
const SPAN_WITH_FUTURE_US = 40_000_000;

const LARGE_WIDENING = 4;

const AT_START: Camera = {
  view: { fromUs: 0, toUs: FOLLOWED_SPAN_US },
  scrollPx: 0,
  isFollowing: true,
};

export const cameraStore = createStore<Camera>()(() => AT_START);

runStore.subscribe((run, previous) => {
  const { generation, transport } = run;
  // Reset the view for a new run.
  if (generation !== previous.generation) cameraStore.setState(AT_START);
  const isWider = generation !== previous.generation && widening(run) > 1;
  if (isWider || transport.speed !== previous.transport.speed) magnify(transport.speed);
});

/**
 * Returns the factor by which the timeline's time span is widened. A failover takes longer in a
 * large cluster, and the fault should stay in view until the last election.
 */
function widening({ setup }: Pick<RunState, 'setup'>): number {
  return isLargeCluster(setup?.processes.length ?? 0) ? LARGE_WIDENING : 1;
}

futureStore.subscribe(({ shown }, previous) => {
  if ((shown === null) !== (previous.shown === null)) magnify(runStore.getState().transport.speed);
});

// A large cluster's timeline shows a wider time span. Apply it now if needed, because this module
// may load after the cluster has been opened.
if (widening(runStore.getState()) > 1) magnify(runStore.getState().transport.speed);

/**
 * Zooms in at slow playback speeds and out at fast speeds, unless the user has positioned the view
 * manually.
 */
function magnify(speed: number): void {
  if (!cameraStore.getState().isFollowing) return;
  const hasFuture = futureStore.getState().shown !== null;
  const spanUs = hasFuture ? SPAN_WITH_FUTURE_US : spanAtSpeed(speed);
  const around = { fromUs: 0, toUs: spanUs * widening(runStore.getState()) };
  cameraStore.setState({ view: follow(around, runClock().nowUs) });
}

function follow(view: TimeView, nowUs: number): TimeView {
  const margin = futureStore.getState().shown === null ? undefined : FUTURE_SHARE;
  return followView(view, nowUs, bounds(), margin);
}

export function useCamera<T>(select: (camera: Camera) => T): T {
  return useStore(cameraStore, select);
}

function bounds(): TimeBounds {
  return { startUs: 0, headUs: runClock().headUs };
}

/**
 * Returns the visible time range for the current frame, advancing it if the timeline is following
 * playback.
 */
export function currentView(): TimeView {
  const { view, isFollowing } = cameraStore.getState();
  const { nowUs, headUs } = runClock();
  // After a rewind the visible time range stays fixed, so that the axis does not move under the
  // pointer while the user drags the cursor.
  if (!isFollowing || (nowUs < headUs && nowUs <= view.toUs)) return view;
  const moved = follow(view, nowUs);
  if (moved.fromUs !== view.fromUs) cameraStore.setState({ view: moved });
  return moved;
}

export function zoomAt(anchorUs: number, factor: number): void {
  cameraStore.setState(({ view }) => ({ view: zoomView(view, anchorUs, factor, bounds()) }));
}

/** Zooms around the cursor if it is visible, otherwise around the centre. */
export function zoomAtCursor(factor: number): void {
  const { fromUs, toUs } = currentView();
  const { cursorUs } = runClock();
  zoomAt(cursorUs >= fromUs && cursorUs <= toUs ? cursorUs : (fromUs + toUs) / 2, factor);
}

/** Pans the timeline by a fraction of the visible time span, and stops following playback. */
export function panBy(share: number): void {
  const view = currentView();
  const byUs = share * (view.toUs - view.fromUs);
  cameraStore.setState({ view: panView(view, byUs, bounds()), isFollowing: false });
}

export function showInterval(fromUs: number, toUs: number): void {
  cameraStore.setState({ view: fitView(fromUs, toUs, bounds()), isFollowing: false });
}

export function centreOn(atUs: number): void {
  const view = currentView();
  const byUs = atUs - (view.fromUs + view.toUs) / 2;
  cameraStore.setState({ view: panView(view, byUs, bounds()), isFollowing: false });
}

export function reveal(atUs: number): void {
  const view = currentView();
  const moved = revealTime(view, atUs, bounds());
  if (moved !== view) cameraStore.setState({ view: moved, isFollowing: false });
}

/**
 * Brings an event and its causes into view. If the user has positioned the view, it moves as little
 * as possible. If the view is following playback, it stops following, so that the event stays
 * visible.
 */
export function revealChain(rootUs: number, atUs: number): void {
  if (!cameraStore.getState().isFollowing) return reveal(atUs);
  const view = currentView();
  const isShown = rootUs > view.fromUs && atUs < view.toUs;
  if (isShown) cameraStore.setState({ view, isFollowing: false });
  else showInterval(rootUs, Math.max(atUs, rootUs + SPAN_LEAST_US));
}

export function setFollowing(isFollowing: boolean): void {
  cameraStore.setState({ isFollowing });
}

export function scrollLanes(byPx: number): void {
  cameraStore.setState(({ scrollPx }) => ({ scrollPx: Math.max(0, scrollPx + byPx) }));
}

/** Stores the scroll position after the layout has clamped it. */
export function clampScroll(scrollPx: number): void {
  if (cameraStore.getState().scrollPx !== scrollPx) cameraStore.setState({ scrollPx });
}
