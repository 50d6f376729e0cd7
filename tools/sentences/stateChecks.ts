/** Checks for the headlines about links, replicas, migrating slots and Sentinel activity. */
import type { SentinelView } from '../../src/protocol/sentinel/SentinelView.ts';
import type { LinkFault } from '../../src/protocol/WorldInput.ts';
import { isUp } from '../../src/analysis/headline/headlineNodes.ts';
import { ALL_SLOTS, type Scene } from './Scene.ts';

/** An upper bound on the delivery time of any message in a randomized test. */
const SOON_US = 200_000;

const isInForce =
  (kind: LinkFault['kind']) =>
  ({ headline, summary }: Scene): string | null =>
    summary.faults.some(({ id }) => id === headline.fault?.id) && headline.fault?.kind === kind
      ? null
      : 'no such fault is active';

/** Returns the running Sentinels' views of the failover's master. */
function viewsOf({ headline, summary, nodes }: Scene): readonly SentinelView[] {
  const { failover } = headline;
  const name = failover?.by === 'sentinels' ? failover.name : '';
  return summary.sentinels.filter(
    (view) => view.name === name && isUp(nodes[view.node]?.state ?? -1),
  );
}

/** Checks a condition on the Sentinel that the headline names. */
const named =
  (holds: (view: SentinelView) => boolean, otherwise: string) =>
  (scene: Scene): string | null => {
    const { failover } = scene.headline;
    const node =
      failover?.by === 'sentinels' ? (failover.waitingFor?.sentinel ?? failover.leader) : -1;
    const view = viewsOf(scene).find((one) => one.node === node);
    return view !== undefined && holds(view) ? null : `${scene.nameOf(node)} ${otherwise}`;
  };

function isOutOfSync(scene: Scene): string | null {
  const [node = -1] = scene.headline.cause?.nodes ?? [];
  if (!scene.isLinked(node)) return null;
  // Check the replication lag too, because a replication link can be up while no data passes
  // through it.
  return scene.lagOf(node) > 0 ? null : `${scene.nameOf(node)} has no replication lag`;
}

/**
 * Checks that a running node is marked as failing, either now or within 25 s. The check has to
 * wait, because a Sentinel does not reconnect a slow link until the link is 15 s old (redis 7.0.15,
 * sentinel.c, SENTINEL_MIN_LINK_RECONNECT_PERIOD). It then waits for its timeout before it marks
 * the node as down.
 */
function isWronglyFlagged(scene: Scene): string | null {
  const isAnyFlagged = (at: Scene): boolean =>
    at.nodes.some(
      ({ state }, node) => isUp(state) && at.nodesFlagging(node, 'pfail', 'fail').length > 0,
    ) || at.summary.sentinels.some(({ isSdown }) => isSdown);
  let at = scene;
  for (let look = 0; look < 125 && !isAnyFlagged(at); look++) at = at.later(SOON_US);
  return isAnyFlagged(at) ? null : 'no node is suspected within 25 s';
}

const slotsOwned = ({ nodes }: Scene): number => nodes.reduce((sum, { slots }) => sum + slots, 0);

export const STATE_CHECKS = {
  linkCut: isInForce('cut'),
  linkSlow: isInForce('slow'),
  linkLossy: isInForce('lossy'),
  outOfSync: isOutOfSync,
  wronglyFailed: isWronglyFlagged,
  timeoutTooShort: (scene: Scene) =>
    scene.summary.sentinels.some(({ downAfterMs }) => scene.longestAnswerMs() * 2 > downAfterMs)
      ? null
      : 'every reply arrives within half the timeout',
  moving: ({ summary }: Scene) =>
    summary.operators.some(({ state }) => state !== 'ended') ? null : 'no redis-cli job is running',
  sdown: named(({ isSdown }) => isSdown, 'does not consider the master down'),
  electing: named(({ step }) => step === 'wait_start', 'is not requesting votes'),
  promoting: named(
    ({ step }) => step !== 'none' && step !== 'wait_start',
    'is not leading a failover',
  ),
  retrying: (scene: Scene) =>
    viewsOf(scene).some(({ nextTryUs }) => nextTryUs >= 0)
      ? null
      : 'no Sentinel is waiting to retry',
  merged: (scene: Scene) => {
    const stillOwner = scene.headline.merger?.losers.find((node) => scene.slotsOf(node) > 0);
    return stillOwner === undefined ? null : `${scene.nameOf(stillOwner)} has slots`;
  },
  notJoined: (scene: Scene) => (scene.unserved() < ALL_SLOTS ? 'slots are served' : null),
  noSlotsYet: (scene: Scene) => (slotsOwned(scene) > 0 ? 'a node has slots' : null),
  unreplicated: ({ nodes }: Scene) =>
    nodes.every(({ isMaster }) => isMaster) ? null : 'there is a replica',
} as const;
