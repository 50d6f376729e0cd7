/** Selects bars and events on the timeline, and moves from an event to its cause or its effect. */
import { isLargeCluster } from '../../charts/large/isLargeCluster.ts';
import { subjectOf } from '../../charts/history/EventSums.ts';
import { indexAtTime, nextOnPath } from '../../charts/timeline/traceChain.ts';
import { eventSeverity, Severity } from '../../charts/timeline/eventSeverity.ts';
import type { TraceEvent } from '../../../model/protocol/Trace.ts';
import { layoutStore, showTrack } from '../../store/layout.ts';
import {
  endPhaseReplay,
  meshTabFor,
  replayPhase,
  type ReplayedPhase,
} from '../../store/time/replayPhase.ts';
import { runClock } from '../../store/time/runClock.ts';
import { seek } from '../../store/time/seek.ts';
import { selectEvent, selectionStore, selectNode } from '../../store/selection.ts';
import { traceStore } from '../../store/trace.ts';
import { holdRange } from './camera.ts';
import type { RunSession } from '../../store/session/session.ts';
import { createRunStore } from '../../store/session/scoped.ts';
import { useScopedStore } from '../../store/session/context.ts';

/** The ID of the selected bar: a phase's name, or a `barId`. */
const barStore = createRunStore<string | null>(() => null);

export function useSelectedBar(): string | null {
  return useScopedStore(barStore);
}

/**
 * Selects a bar and opens its details, for which a presentation's player has no room.
 *
 * @param seq the event that began or ended the bar, whose causes the details list
 */
export function selectBar(session: RunSession, id: string | null, seq = -1): void {
  endPhaseReplay(session);
  barStore.set(session, id);
  selectEvent(session, traceStore.get(session).list.bySeq(seq)?.seq ?? null);
  const { isPresenting, isTimelineExpanded } = layoutStore.getState();
  if (id === null || (isPresenting && !isTimelineExpanded)) return;
  showTrack('details', true);
}

/** Selects a phase and replays it. The mesh needs the room, so the details open only when it is selected again. */
export function selectPhase(session: RunSession, phase: ReplayedPhase, seq = -1): void {
  holdRange(session);
  if (meshTabFor(session, phase) !== null && barStore.get(session) !== phase.name)
    barStore.set(session, phase.name);
  else selectBar(session, phase.name, seq);
  void replayPhase(session, phase);
}

export function chooseEvent(session: RunSession, event: TraceEvent): void {
  selectBar(session, null, event.seq);
  // A large cluster's timeline has node rows for only one shard, so select the node that the event
  // is about rather than one of the hundreds of nodes that emitted it.
  const isOfMany = isLargeCluster(session.state.summary?.nodes.length ?? 0);
  const node = isOfMany && subjectOf(event) >= 0 ? subjectOf(event) : event.node;
  if (node >= 0) selectNode(session, node);
}

export function causeOf(session: RunSession, seq: number): TraceEvent | undefined {
  return traceStore.get(session).list.causesOf(seq).at(-2);
}

/**
 * Goes to the cause of the selected event or, if none is selected, to the last notable event before
 * the cursor.
 */
export function toCause(session: RunSession): void {
  const { event } = selectionStore.get(session);
  const found =
    event === null ? lastBefore(session, runClock(session).cursorUs) : causeOf(session, event);
  if (found !== undefined) chooseEvent(session, found);
}

/** Goes to the effect of the selected event. */
export function toEffect(session: RunSession): void {
  const { events } = traceStore.get(session).list;
  const { event } = selectionStore.get(session);
  const found =
    event === null ? lastBefore(session, runClock(session).cursorUs) : nextOnPath(events, event);
  if (found !== undefined) chooseEvent(session, found);
}

/** Goes to the next or previous notable event in time. */
export function stepEvent(session: RunSession, direction: 1 | -1): void {
  const { events } = traceStore.get(session).list;
  const { event } = selectionStore.get(session);
  const { cursorUs } = runClock(session);
  let at = indexAtTime(events, direction > 0 ? cursorUs + 1 : cursorUs) - (direction > 0 ? 1 : 0);
  const chosen = event === null ? -1 : events.findIndex((one) => one.seq === event);
  if (chosen >= 0) at = chosen;
  for (at += direction; at >= 0 && at < events.length; at += direction) {
    const found = events[at];
    if (found !== undefined && eventSeverity(found) > Severity.note)
      return chooseEvent(session, found);
  }
}

/** Seeks to the selected event. */
export function seekToChosen(session: RunSession): void {
  const { event } = selectionStore.get(session);
  const found = event === null ? undefined : traceStore.get(session).list.bySeq(event);
  if (found === undefined) return;
  holdRange(session);
  seek(session, found.atUs);
}

function lastBefore(session: RunSession, atUs: number): TraceEvent | undefined {
  const { events } = traceStore.get(session).list;
  for (let at = indexAtTime(events, atUs + 1) - 1; at >= 0; at--) {
    const event = events[at];
    if (event !== undefined && eventSeverity(event) > Severity.note) return event;
  }
  return undefined;
}
