/** Checks for the headlines about problems that can exist although no client has got an error. */
import { must } from '../../src/base/assert.ts';
import type { ActiveCause } from '../../src/protocol/Summary.ts';
import type { Scene } from './Scene.ts';

/** Longer than a higher config epoch takes to reach a Sentinel that receives hellos. */
const HELLOS_US = 5_000_000;
/** The period in which a link must have dropped, plus the time that its headline then remains. */
const DROPS_US = 120_000_000;

function causeOf({ headline }: Scene): ActiveCause & { readonly node: number } {
  const cause = must(headline.cause, 'the headline states a cause');
  return { ...cause, node: cause.nodes[0] ?? -1 };
}

function isCycle(scene: Scene): string | null {
  const { others = [] } = causeOf(scene);
  const outsider = others.find((node) => !others.includes(scene.nodes[node]?.master ?? -1));
  if (others.length < 2) return 'the cycle has fewer than two nodes';
  return outsider === undefined ? null : `${scene.nameOf(outsider)} is not in the cycle`;
}

/** The Sentinels must still disagree later, unless a new failover gives them a common master. */
function doSentinelsDisagree(scene: Scene): string | null {
  const { name } = causeOf(scene);
  const viewsIn = ({ summary }: Scene) => summary.sentinels.filter((view) => view.name === name);
  const epochIn = (at: Scene): number => Math.max(...viewsIn(at).map((view) => view.configEpoch));
  const later = scene.later(HELLOS_US);
  const masters = new Set(viewsIn(later).map(({ address }) => address));
  return masters.size > 1 || epochIn(later) > epochIn(scene)
    ? null
    : 'the Sentinels agree 5 s later';
}

function isSaturated(scene: Scene): string | null {
  const { node } = causeOf(scene);
  // The CPU time of the current second is shown only after that second has ended.
  const isBusy = (afterUs: number): boolean => scene.later(afterUs).cpuOf(node) > 0.7;
  return [0, 500_000, 1_000_000, 2_000_000].some(isBusy)
    ? null
    : `${scene.nameOf(node)} has CPU time to spare`;
}

function keepsResyncing(scene: Scene): string | null {
  const { node, master } = causeOf(scene);
  const { length } = scene
    .recentEvents(DROPS_US)
    .filter(
      (event) =>
        event.kind === 'repl.connecting' ||
        event.kind === 'repl.psyncSent' ||
        event.kind === 'repl.fullresync',
    )
    .filter((event) => event.node === node && event.facts['master'] === master);
  return length >= 3 ? null : `${scene.nameOf(node)} connected only ${length} times`;
}

function keepsLosingBusLinks(scene: Scene): string | null {
  const { id, node } = causeOf(scene);
  if (id === 'sendBufferLimit')
    return /limit_exceeded:[012]\b/.test(scene.replyOf(node, 'CLUSTER', 'INFO'))
      ? 'fewer than 3 links exceeded the limit'
      : null;
  const { length } = scene
    .recentEvents(DROPS_US)
    .filter(({ kind, facts }) => /^node\.p?fail$/.test(kind) && facts['subject'] === node);
  return length >= 3 ? null : `${scene.nameOf(node)} was marked as failing only ${length} times`;
}

function hasTimedOut(scene: Scene): string | null {
  const { id, master } = causeOf(scene);
  if (id === 'handoverWithoutSlots' && scene.slotsOf(master) > 0) return 'the master owns slots';
  const handover = scene
    .later(HELLOS_US)
    .summary.handovers.findLast((one) => one.master === master);
  const isAutomatic =
    scene.later(HELLOS_US).summary.failovers.length > scene.summary.failovers.length;
  return handover?.wonAtUs === -1 || isAutomatic ? null : 'the manual failover succeeds';
}

export const WARNING_CHECKS = {
  replicationCycle: isCycle,
  sentinelsDisagree: doSentinelsDisagree,
  saturated: isSaturated,
  linkDropping: keepsResyncing,
  busLinkDropping: keepsLosingBusLinks,
  handoverTimedOut: hasTimedOut,
} as const;
