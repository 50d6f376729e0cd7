/**
 * The failure detection state of the open large cluster, with nodes grouped by their view. It is
 * sampled from frames a few times a second while it is displayed.
 */
import { useEffect } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { Beliefs } from '../../../base/Beliefs.ts';
import { isObserving } from '../../../charts/beliefs/beliefMatrix.ts';
import { campsOf, type Camp } from '../../../charts/beliefs/campsOf.ts';
import { orderBands, type DescribedCamp } from '../../../charts/beliefs/layoutAreas.ts';
import { statementsOf } from '../../../charts/beliefs/statementsOf.ts';
import type { LargeCluster } from '../../../charts/crowd/groupCrowd.ts';
import { sidesOf } from '../../../charts/crowd/sidesOf.ts';
import { NodeField, type FrameView } from '../../../protocol/Frame.ts';
import type { LinkFault } from '../../../protocol/WorldInput.ts';
import { onFrame } from '../../../store/link/frameLoop.ts';
import { subscribeToSections } from '../../../store/link/subscriptions.ts';
import { runStore } from '../../../store/run.ts';
import { crowdNow } from '../crowdNow.ts';

export interface Disagreement {
  readonly crowd: LargeCluster;
  readonly faults: readonly LinkFault[];
  readonly beliefs: Beliefs;
  /** The running nodes. */
  readonly observers: readonly number[];
  readonly camps: readonly DescribedCamp[];
  /**
   * The nodes in the chart's columns from left to right, grouped by partition side and then by
   * site.
   */
  readonly bands: readonly (readonly number[])[];
  /** A version number that is unique to each sample. */
  readonly version: number;
}

const PERIOD_MS = 250;

const store = createStore<{ readonly now: Disagreement | null }>()(() => ({ now: null }));
let lastMs = -Infinity;
let version = 0;

/**
 * Returns the latest sample, or null until a frame with failure detection data has arrived for this
 * run.
 */
export function useDisagreement(): Disagreement | null {
  useEffect(() => subscribeToSections({ beliefs: true }), []);
  useEffect(() => onFrame((frame, timeMs) => sample(frame, timeMs)), []);
  return useStore(store, ({ now }) => now);
}

function sample(frame: FrameView | null, timeMs: number): void {
  if (timeMs - lastMs < PERIOD_MS) return;
  lastMs = timeMs;
  const [crowd, faults] = [crowdNow(), runStore.getState().summary?.faults ?? []];
  const { now } = store.getState();
  const fits = crowd !== null && frame?.nodes.length === crowd.cards.length * NodeField.size;
  if (!fits || frame.beliefs.length === 0) {
    if (now !== null && now.crowd !== crowd) store.setState({ now: null });
    return;
  }
  const observers = [...crowd.cards.keys()].filter((node) => isObserving(frame.nodes, node));
  const isKnown =
    now?.crowd === crowd &&
    now.faults === faults &&
    isSame(now.observers, observers) &&
    isSame(now.beliefs, frame.beliefs);
  if (!isKnown)
    store.setState({ now: disagreementOf(crowd, faults, frame.beliefs.slice(), observers) });
}

export function disagreementOf(
  crowd: LargeCluster,
  faults: readonly LinkFault[],
  beliefs: Beliefs,
  observers: readonly number[],
): Disagreement {
  const { count, sideOf } = sidesOf(crowd.cards.length, faults);
  const sides = Array.from({ length: count }, (_, side) =>
    crowd.sites.map(({ nodes }) => nodes.filter((node) => sideOf[node] === side)),
  ).toSorted((a, b) => b.flat().length - a.flat().length);
  const camps = campsOf(beliefs, observers, count > 1 ? sideOf : crowd.siteOf).map((camp) =>
    spoken(camp, crowd),
  );
  const bands = orderBands(
    sides.flat().filter(({ length }) => length > 0),
    camps,
  );
  return { crowd, faults, beliefs, observers, camps, bands, version: ++version };
}

export function spoken(camp: Camp, crowd: LargeCluster): DescribedCamp {
  return { ...camp, statements: statementsOf(camp, crowd) };
}

function isSame(a: ArrayLike<number>, b: ArrayLike<number>): boolean {
  if (a.length !== b.length) return false;
  for (let at = 0; at < a.length; at++) if (a[at] !== b[at]) return false;
  return true;
}
