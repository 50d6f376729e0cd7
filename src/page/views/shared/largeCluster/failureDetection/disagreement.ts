/**
 * The failure detection state of the displayed large cluster, with nodes grouped by their view of
 * their peers. It is sampled from the simulation's state snapshots a few times a second while it is
 * on screen.
 */
import { useEffect } from 'react';
import type { Beliefs } from '../../../../../model/protocol/Beliefs.ts';
import { isObserving } from '../../../../charts/failureDetection/beliefMatrix.ts';
import {
  groupObservers,
  type ObserverGroup,
} from '../../../../charts/failureDetection/groupObservers.ts';
import {
  orderBands,
  type DescribedGroup,
} from '../../../../charts/failureDetection/layoutAreas.ts';
import { statementsOf } from '../../../../charts/failureDetection/statementsOf.ts';
import type { LargeCluster } from '../../../../charts/large/groupLargeCluster.ts';
import { NodeField, type FrameView } from '../../../../../model/protocol/Frame.ts';
import {
  ALL_REACHABLE,
  type Reachability,
} from '../../../../../model/protocol/network/Reachability.ts';
import { onFrame } from '../../../../store/link/frameLoop.ts';
import { subscribeToSections } from '../../../../store/link/subscriptions.ts';
import { largeClusterNow } from '../largeClusterNow.ts';
import type { RunSession } from '../../../../store/session/session.ts';
import { createRunStore, perRun } from '../../../../store/session/scoped.ts';
import { useScopedStore, useSession, useWorkspace } from '../../../../store/session/context.ts';

export interface Disagreement {
  readonly cluster: LargeCluster;
  readonly network: Reachability;
  readonly beliefs: Beliefs;
  /** The running nodes. */
  readonly observers: readonly number[];
  readonly groups: readonly DescribedGroup[];
  /**
   * The nodes in the chart's columns from left to right, grouped by partition side and then by
   * site.
   */
  readonly bands: readonly (readonly number[])[];
  /** A version number that is unique to each sample. */
  readonly version: number;
}

const PERIOD_MS = 250;

const store = createRunStore<{ readonly now: Disagreement | null }>(() => ({ now: null }));
const samplingOf = perRun(() => ({ lastMs: -Infinity }));
let version = 0;

/**
 * Returns the latest failure detection state, or null until the simulation has sent that data for
 * this run.
 */
export function useDisagreement(): Disagreement | null {
  const session = useSession();
  const workspace = useWorkspace();
  useEffect(() => subscribeToSections(workspace, { beliefs: true }), [workspace]);
  useEffect(
    () => onFrame(workspace, (frame, timeMs) => sample(session, frame, timeMs)),
    [workspace, session],
  );
  return useScopedStore(store, ({ now }) => now);
}

function sample(session: RunSession, frame: FrameView | null, timeMs: number): void {
  const sampling = samplingOf(session);
  if (timeMs - sampling.lastMs < PERIOD_MS) return;
  sampling.lastMs = timeMs;
  const cluster = largeClusterNow(session);
  const network = session.state.summary?.reachability ?? ALL_REACHABLE;
  const { now } = store.get(session);
  const fits = cluster !== null && frame?.nodes.length === cluster.cards.length * NodeField.size;
  if (!fits || frame.beliefs.length === 0) {
    if (now !== null && now.cluster !== cluster) store.set(session, { now: null });
    return;
  }
  const observers = [...cluster.cards.keys()].filter((node) => isObserving(frame.nodes, node));
  const isKnown =
    now?.cluster === cluster &&
    now.network === network &&
    isSame(now.observers, observers) &&
    isSame(now.beliefs, frame.beliefs);
  if (!isKnown)
    store.set(session, { now: disagreementOf(cluster, network, frame.beliefs.slice(), observers) });
}

export function disagreementOf(
  cluster: LargeCluster,
  network: Reachability,
  beliefs: Beliefs,
  observers: readonly number[],
): Disagreement {
  const count = network.dropped.length;
  const sideOf = Uint16Array.from(cluster.cards, ({ index }) => network.groupOf[index] ?? 0);
  const sides = Array.from({ length: count }, (_, side) =>
    cluster.sites.map(({ nodes }) => nodes.filter((node) => sideOf[node] === side)),
  ).toSorted((a, b) => b.flat().length - a.flat().length);
  const groups = groupObservers(beliefs, observers, count > 1 ? sideOf : cluster.siteOf).map(
    (group) => withStatements(group, cluster),
  );
  const bands = orderBands(
    sides.flat().filter(({ length }) => length > 0),
    groups,
  );
  return { cluster, network, beliefs, observers, groups, bands, version: ++version };
}

export function withStatements(group: ObserverGroup, cluster: LargeCluster): DescribedGroup {
  return { ...group, statements: statementsOf(group, cluster) };
}

function isSame(a: ArrayLike<number>, b: ArrayLike<number>): boolean {
  if (a.length !== b.length) return false;
  for (let at = 0; at < a.length; at++) if (a[at] !== b[at]) return false;
  return true;
}
