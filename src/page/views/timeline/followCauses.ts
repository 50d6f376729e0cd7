/** Selects bars and events on the timeline, and moves from an event to its cause or its effect. */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { isLargeCluster } from '../../charts/large/isLargeCluster.ts';
import { subjectOf } from '../../charts/history/EventSums.ts';
import { indexAtTime, nextOnPath } from '../../charts/timeline/traceChain.ts';
import { eventSeverity, Severity } from '../../charts/timeline/eventSeverity.ts';
import type { TraceEvent } from '../../../model/protocol/Trace.ts';
import { layoutStore, showTrack } from '../../store/layout.ts';
import { runStore } from '../../store/run.ts';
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

/** The ID of the selected bar: a phase's name, or a `barId`. */
const barStore = createStore<string | null>()(() => null);

runStore.subscribe(({ generation }, previous) => {
  if (generation !== previous.generation) barStore.setState(null);
});

export function useSelectedBar(): string | null {
  return useStore(barStore);
}

/**
 * Selects a bar and opens its details, for which a presentation's player has no room.
 *
 * @param seq the event that began or ended the bar, whose causes the details list
 */
export function selectBar(id: string | null, seq = -1): void {
  endPhaseReplay();
  barStore.setState(id);
  selectEvent(traceStore.getState().list.bySeq(seq)?.seq ?? null);
  const { isPresenting, isTimelineExpanded } = layoutStore.getState();
  if (id === null || (isPresenting && !isTimelineExpanded)) return;
  showTrack('details', true);
}

/** Selects a phase and replays it. The mesh needs the room, so the details open only when it is selected again. */
export function selectPhase(phase: ReplayedPhase, seq = -1): void {
  holdRange();
  if (meshTabFor(phase) !== null && barStore.getState() !== phase.name)
    barStore.setState(phase.name);
  else selectBar(phase.name, seq);
  void replayPhase(phase);
}

export function chooseEvent(event: TraceEvent): void {
  selectBar(null, event.seq);
  // A large cluster's timeline has node rows for only one shard, so select the node that the event
  // is about rather than one of the hundreds of nodes that emitted it.
  const isOfMany = isLargeCluster(runStore.getState().summary?.nodes.length ?? 0);
  const node = isOfMany && subjectOf(event) >= 0 ? subjectOf(event) : event.node;
  if (node >= 0) selectNode(node);
}

export function causeOf(seq: number): TraceEvent | undefined {
  return traceStore.getState().list.causesOf(seq).at(-2);
}

/**
 * Goes to the cause of the selected event or, if none is selected, to the last notable event before
 * the cursor.
 */
export function toCause(): void {
  const { event } = selectionStore.getState();
  const found = event === null ? lastBefore(runClock().cursorUs) : causeOf(event);
  if (found !== undefined) chooseEvent(found);
}

/** Goes to the effect of the selected event. */
export function toEffect(): void {
  const { events } = traceStore.getState().list;
  const { event } = selectionStore.getState();
  const found = event === null ? lastBefore(runClock().cursorUs) : nextOnPath(events, event);
  if (found !== undefined) chooseEvent(found);
}

/** Goes to the next or previous notable event in time. */
export function stepEvent(direction: 1 | -1): void {
  const { events } = traceStore.getState().list;
  const { event } = selectionStore.getState();
  const { cursorUs } = runClock();
  let at = indexAtTime(events, direction > 0 ? cursorUs + 1 : cursorUs) - (direction > 0 ? 1 : 0);
  const chosen = event === null ? -1 : events.findIndex((one) => one.seq === event);
  if (chosen >= 0) at = chosen;
  for (at += direction; at >= 0 && at < events.length; at += direction) {
    const found = events[at];
    if (found !== undefined && eventSeverity(found) > Severity.note) return chooseEvent(found);
  }
}

/** Seeks to the selected event. */
export function seekToChosen(): void {
  const { event } = selectionStore.getState();
  const found = event === null ? undefined : traceStore.getState().list.bySeq(event);
  if (found === undefined) return;
  holdRange();
  seek(found.atUs);
}

function lastBefore(atUs: number): TraceEvent | undefined {
  const { events } = traceStore.getState().list;
  for (let at = indexAtTime(events, atUs + 1) - 1; at >= 0; at--) {
    const event = events[at];
    if (event !== undefined && eventSeverity(event) > Severity.note) return event;
  }
  return undefined;
}
