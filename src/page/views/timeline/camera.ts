/** The time range that the timeline shows, and the user's ways of changing it. */
import { failoversOf } from '../../../model/protocol/failover/episodeSources.ts';
import { isLargeCluster } from '../../charts/large/isLargeCluster.ts';
import {
  FOLLOWED_SPAN_US,
  fitView,
  followView,
  panView,
  revealTime,
  spanAtSpeed,
  spanUs,
  zoomView,
  type TimeBounds,
  type TimeView,
} from '../../charts/time/TimeView.ts';
import { selectionStore } from '../../store/selection.ts';
import { shareUnchanged } from '../../store/shareUnchanged.ts';
import { futureStore } from '../../store/time/future.ts';
import { runClock } from '../../store/time/runClock.ts';
import { isPast, resumeFromNow } from '../../store/time/toNow.ts';
import { latestSummary } from '../shared/runData/latestSummary.ts';
import type { RunSession } from '../../store/session/session.ts';
import { createRunStore, perRun } from '../../store/session/scoped.ts';
import { useScopedStore } from '../../store/session/context.ts';

export type TimelineMode = 'rollout' | 'failover' | 'whole' | 'live';

export interface TimelineChoice {
  readonly mode: TimelineMode;
  /** The key of the failover or the `RolloutPart` to show, or null to show the most relevant one. */
  readonly episode: string | null;
  /**
   * The start time of the newest failover or rollout when the user made this choice. If a later fault occurs,
   * the timeline switches to that fault, unless it is showing the whole run.
   */
  readonly newestUs: number;
  /** The node that the user has selected since then, if the cluster is large. */
  readonly focus?: number | null;
}

/** A range that the user has zoomed or panned to. It replaces the range of the mode. */
export interface Zoom {
  readonly view: TimeView;
  /** Whether only the range's length counts, because the range scrolls with the present. */
  readonly isFollowing: boolean;
}

/** The choice that is in effect, with the range of its failover if it shows one. */
export interface Framing extends TimelineChoice {
  readonly framed: { readonly view: TimeView } | null;
}

interface Camera {
  readonly choice: TimelineChoice;
  readonly zoom: Zoom | null;
}

export const AUTOMATIC: TimelineChoice = { mode: 'failover', episode: null, newestUs: -1 };

/** A failover takes longer in a large cluster, so its live range is longer by this factor. */
const LARGE_WIDENING = 4;
/** A short chain of causes is shown with at least this much time around it. */
const CHAIN_SPAN_MIN_US = 1_000_000;

export const cameraStore = createRunStore<Camera>(
  () => ({ choice: AUTOMATIC, zoom: null }),
  followRun,
);
const renderingOf = perRun(() => ({
  framing: { mode: 'live', episode: null, newestUs: -1, framed: null } as Framing,
}));

function followRun(session: RunSession): void {
  // The cause of a finished application's violation usually lies before the live range.
  session.subscribe(({ summary }) => {
    const isFinished =
      summary?.application?.phase === 'finished' && failoversOf(summary).length === 0;
    if (isFinished && cameraStore.get(session).choice === AUTOMATIC) chooseRange(session, 'whole');
  });

  // In a large cluster, the timeline shows the failover of the shard that the user selects.
  selectionStore.subscribe(session, ({ node }, previous) => {
    if (node === previous.node || !isLargeRun(session)) return;
    cameraStore.set(session, {
      choice: {
        mode: renderingOf(session).framing.mode,
        episode: null,
        newestUs: renderingOf(session).framing.newestUs,
        focus: node,
      },
    });
  });
}

export function useCamera<T>(select: (camera: Camera) => T): T {
  return useScopedStore(cameraStore, select);
}

export function isOutdated(choice: TimelineChoice, newestUs: number): boolean {
  return choice.mode !== 'whole' && newestUs > choice.newestUs;
}

/** Tells the camera what the timeline has rendered. A newer fault ends the user's zoom. */
export function setFraming(session: RunSession, rendered: Framing): void {
  renderingOf(session).framing = rendered;
  const { choice, zoom } = cameraStore.get(session);
  if (zoom !== null && isOutdated(choice, rendered.newestUs))
    cameraStore.set(session, { zoom: null });
}

/** The time up to which the tracks are drawn. */
export function knownUs(session: RunSession): number {
  const { summary } = session.state;
  return Math.max(
    runClock(session).nowUs,
    summary === null ? 0 : latestSummary(session, summary).nowUs,
  );
}

/** Returns the time range that is visible in the current animation frame. */
export function currentView(session: RunSession): TimeView {
  return viewAfter(session, 0);
}

/** Returns the time range that will be visible once the run has played for this much longer. */
export function viewAfter(session: RunSession, aheadUs: number): TimeView {
  const { cursorUs, nowUs } = runClock(session);
  const endUs = Math.max(knownUs(session), nowUs + aheadUs);
  return viewOf(
    session,
    renderingOf(session).framing,
    cameraStore.get(session).zoom,
    cursorUs + aheadUs,
    endUs,
  );
}

export function viewOf(
  session: RunSession,
  { mode, framed }: Pick<Framing, 'mode' | 'framed'>,
  zoom: Zoom | null,
  cursorUs: number,
  endUs: number,
): TimeView {
  if (zoom !== null)
    return zoom.isFollowing ? liveView(spanUs(zoom.view), cursorUs, endUs) : zoom.view;
  if (framed !== null) return withFuture(session, framed.view, endUs);
  if (mode === 'whole')
    return withFuture(
      session,
      { fromUs: 0, toUs: Math.max(FOLLOWED_SPAN_US, endUs * 1.04) },
      endUs,
    );
  const lengthUs = spanAtSpeed(session.state.transport.speed);
  const widening = isLargeRun(session) ? LARGE_WIDENING : 1;
  return withFuture(session, liveView(lengthUs * widening, cursorUs, endUs), endUs);
}

/** The range stays fixed while the cursor is dragged back within it. */
function liveView(lengthUs: number, cursorUs: number, endUs: number): TimeView {
  const upTo = (atUs: number): TimeView =>
    followView({ fromUs: 0, toUs: lengthUs }, atUs, { startUs: 0, headUs: endUs });
  return upTo(cursorUs >= upTo(endUs).fromUs ? endUs : cursorUs);
}

/** Extends a range to the right of the present, so that it includes a what-if simulation's result. */
function withFuture(session: RunSession, view: TimeView, endUs: number): TimeView {
  const { shown } = futureStore.get(session);
  if (shown === null) return view;
  const fromUs = Math.max(view.fromUs, endUs - 2 * shown.forUs);
  const neededUs = Math.max((endUs - fromUs) * 0.6, shown.outcome.servedAfterUs * 1.3);
  return { fromUs, toUs: endUs + Math.min(shown.forUs, neededUs) };
}

function isLargeRun(session: RunSession): boolean {
  return isLargeCluster(session.state.summary?.nodes.length ?? 0);
}

export function chooseRange(
  session: RunSession,
  mode: TimelineMode,
  episode: string | null = null,
): void {
  cameraStore.set(session, {
    choice: { mode, episode, newestUs: renderingOf(session).framing.newestUs },
    zoom: null,
  });
  if (mode === 'live' && isPast(session.state)) void resumeFromNow(session);
}

/** Keeps the present choice, even if the cursor moves to a time before its failover. */
export function holdRange(session: RunSession, zoom = cameraStore.get(session).zoom): void {
  const { mode, episode, newestUs } = renderingOf(session).framing;
  const choice = shareUnchanged(cameraStore.get(session).choice, { mode, episode, newestUs });
  cameraStore.set(session, { choice, zoom });
}

function bounds(session: RunSession): TimeBounds {
  return {
    startUs: 0,
    headUs: runClock(session).headUs + (futureStore.get(session).shown?.forUs ?? 0),
  };
}

function fixView(session: RunSession, view: TimeView): void {
  holdRange(session, { view, isFollowing: false });
}

/** A live range keeps following the present while the run plays. */
export function zoomAt(session: RunSession, anchorUs: number, factor: number): void {
  const wasFollowing =
    cameraStore.get(session).zoom?.isFollowing ?? renderingOf(session).framing.mode === 'live';
  const isFollowing = wasFollowing && session.state.transport.playing;
  holdRange(session, {
    view: zoomView(currentView(session), anchorUs, factor, bounds(session)),
    isFollowing,
  });
}

/** Zooms around the cursor if it is visible, otherwise around the centre. */
export function zoomAtCursor(session: RunSession, factor: number): void {
  const { fromUs, toUs } = currentView(session);
  const { cursorUs } = runClock(session);
  zoomAt(session, cursorUs >= fromUs && cursorUs <= toUs ? cursorUs : (fromUs + toUs) / 2, factor);
}

/** Pans by a fraction of the visible range. */
export function panBy(session: RunSession, share: number): void {
  const view = currentView(session);
  fixView(session, panView(view, share * spanUs(view), bounds(session)));
}

/**
 * Brings an event into view and stops the scrolling. A range that the user has set moves as little
 * as possible, and any other range also shows the event's causes.
 *
 * @param rootUs the time of the event's first cause
 */
export function reveal(session: RunSession, rootUs: number, atUs: number): void {
  const view = currentView(session);
  if (cameraStore.get(session).zoom?.isFollowing === false) {
    if (atUs < view.fromUs || atUs > view.toUs)
      fixView(session, revealTime(view, atUs, bounds(session)));
  } else if (rootUs < view.fromUs || atUs > view.toUs)
    fixView(session, fitView(rootUs, Math.max(atUs, rootUs + CHAIN_SPAN_MIN_US), bounds(session)));
  else if (renderingOf(session).framing.mode === 'live') fixView(session, view);
}

/**
 * Returns the time range for which the rows are built. It covers the visible range and changes in
 * steps, so that scrolling and zooming rarely render the rows again.
 */
export function rowsRange(view: TimeView): TimeView {
  const stepUs = 2 ** Math.ceil(Math.log2(spanUs(view)));
  const fromUs = Math.floor(view.fromUs / stepUs) * stepUs;
  return { fromUs, toUs: fromUs + 3 * stepUs };
}
