/**
 * The conditions that must hold when the page shows a status headline, with one check for each kind
 * of headline.
 */
import type { FailoverPhases } from '../../src/protocol/Summary.ts';
import type { NodeIndex } from '../../src/protocol/WorldInput.ts';
import type { HeadlineCode } from '../../src/analysis/headline/HeadlineCode.ts';
import { isMasterUp, isOut, isUp } from '../../src/analysis/headline/headlineNodes.ts';
import { ALL_SLOTS, type Scene } from './Scene.ts';
import { STATE_CHECKS } from './stateChecks.ts';
import { WARNING_CHECKS } from './warningChecks.ts';

/** A check of one headline. It returns why the headline is false, or null if it is true. */
type Check = (scene: Scene) => string | null;
/** A check of a headline about a failover. */
type FailoverCheck = (scene: Scene, failover: FailoverPhases) => string | null;

const about =
  (check: FailoverCheck): Check =>
  (scene) =>
    scene.headline.failover === null
      ? 'the headline does not refer to a failover'
      : check(scene, scene.headline.failover);

/** A write that is delayed for longer than this counts as rejected, even if it succeeds later. */
const SOON_US = 200_000;

/**
 * If the headline says that a slot is stuck in migration, the slot must still be open after this
 * time.
 */
const AGE_US = 10_000_000;

/** Combines checks, returning the first error. */
const all =
  (...checks: readonly FailoverCheck[]): Check =>
  (scene) =>
    checks.reduce<string | null>((found, check) => found ?? about(check)(scene), null);

const isDead: FailoverCheck = (scene, { master }) =>
  isOut(scene.nodes[master]?.state ?? 0) ? null : `${scene.nameOf(master)} is running`;

const runs: FailoverCheck = (scene, { master }) =>
  isUp(scene.nodes[master]?.state ?? -1) ? null : `${scene.nameOf(master)} is not running`;

const isUnnoticed: FailoverCheck = (scene, { master }) => {
  const watchers = scene.summary.sentinels.filter((view) => view.master === master && view.isSdown);
  const [witness] = [
    ...scene.nodesFlagging(master, 'pfail', 'fail'),
    ...watchers.map((one) => one.node),
  ];
  return witness === undefined ? null : `${scene.nameOf(witness)} has noticed`;
};

const isSuspected: FailoverCheck = (scene, { master }) =>
  scene.nodesFlagging(master, 'pfail', 'fail').length > 0 ? null : 'no node suspects the master';

const hasFailed: FailoverCheck = (scene, { master }) =>
  scene.nodesFlagging(master, 'fail').length > 0 ? null : 'no node has marked the master FAIL';

/**
 * Checks that the promoted replica serves clients. It uses that node's own view, which is what
 * clients experience.
 */
const winnerServes: FailoverCheck = (scene, { winner, by }) => {
  const node = scene.nodes[winner];
  if (!isMasterUp(node)) return `${scene.nameOf(winner)} is not a running master`;
  return by === 'sentinels' || scene.slotsOf(winner) > 0
    ? null
    : `${scene.nameOf(winner)} has no slots`;
};

const hasLostItsSlots: FailoverCheck = (scene, { master, by }) =>
  by === 'cluster' && scene.slotsOf(master) > 0
    ? `${scene.nameOf(master)} has ${scene.slotsOf(master)} slots`
    : null;

const takesWrites: FailoverCheck = (scene, { master }) => takes(scene, master);

const refusesWrites: FailoverCheck = (scene, { master }) =>
  scene.answerOf(master, SOON_US) === 'OK' ? `${scene.nameOf(master)} accepts a write` : null;

/**
 * Checks that the master is never replaced. The check is skipped if the headline describes a wait
 * that has a known end time.
 */
const isNeverReplaced: FailoverCheck = (scene, { master, waitingFor }) =>
  (waitingFor?.untilUs ?? -1) >= 0 ? null : isNotReplaced(scene, master);

function takes(scene: Scene, node: NodeIndex): string | null {
  const answer = scene.answerOf(node);
  return answer === 'OK' ? null : `${scene.nameOf(node)} replies to a write with '${answer}'`;
}

function isNotReplaced(scene: Scene, master: NodeIndex): string | null {
  const successor = scene.successorOf(master);
  return successor < 0 ? null : `${scene.nameOf(successor)} replaces it within 30 s`;
}

/**
 * Checks that the candidate replica stays unable to take over, either permanently or until the time
 * that the headline states.
 */
const staysBarred: FailoverCheck = (scene, { master, waitingFor }) => {
  const candidate = waitingFor?.candidate ?? -1;
  // If the replica is blocked because it has not marked its master as FAIL, check only the current
  // state. A FAIL message can arrive at any time and unblock it.
  if (waitingFor?.block === 'masterNotFail')
    return scene.nodesFlagging(master, 'fail').includes(candidate)
      ? 'the candidate has marked its master FAIL'
      : null;
  // For the election's data-age check, a replica's data counts as fresh again once the replica
  // closes its unresponsive link to the master (cluster.c, clusterHandleSlaveFailover:
  // repl_down_since).
  const isLinked = waitingFor?.block === 'dataTooOld' && scene.isLinked(candidate);
  const untilUs = isLinked ? scene.linkEndsUs(candidate) : (waitingFor?.untilUs ?? -1);
  const successor =
    untilUs < 0 ? scene.successorOf(master) : scene.successorBefore(master, untilUs);
  return successor >= 0 && successor === candidate
    ? `${scene.nameOf(successor)} does replace it within 30 s`
    : null;
};

const candidateFollows: FailoverCheck = (scene, { master, waitingFor }) => {
  const candidate = scene.nodes[waitingFor?.candidate ?? -1];
  if (candidate === undefined || !isUp(candidate.state)) return 'the candidate is not running';
  return candidate.master === master ? null : 'the candidate does not replicate from that master';
};

const isOutOfService: Check = (scene) => {
  const { node } = scene.headline;
  return isOut(scene.nodes[node]?.state ?? 0) ? null : `${scene.nameOf(node)} is running`;
};

const serves: Check = (scene) =>
  scene.unserved() > 0 ? `${scene.unserved()} slots are not served` : null;

const missesSlots: Check = (scene) => (scene.unserved() === 0 ? 'every slot is served' : null);

const misdirects: Check = (scene) => {
  const [master] = scene.summary.causes.find(({ stops }) => stops === 'redirect')?.nodes ?? [];
  const fails = (entry: NodeIndex): boolean =>
    master !== undefined && scene.answerOf(master, undefined, entry) !== 'OK';
  return scene.nodes.some(({ state }, entry) => isUp(state) && fails(entry))
    ? null
    : 'every redirect leads to its master';
};

const servesNoSlot: Check = (scene) =>
  scene.unserved() < ALL_SLOTS ? `${ALL_SLOTS - scene.unserved()} slots are served` : null;

const isWhole: Check = (scene) => {
  const out = scene.nodes.findIndex(({ state }) => !isUp(state));
  if (out >= 0) return `${scene.nameOf(out)} is not up`;
  return scene.summary.faults.length > 0 ? 'a link has a fault' : serves(scene);
};

const isDownAndNotReplaced: Check = (scene) =>
  isOutOfService(scene) ?? isNotReplaced(scene, scene.headline.node);

const hasNothing: FailoverCheck = (scene, { master }) => {
  const [slots, keys] = [scene.nodes[master]?.slots ?? 0, scene.keysOf(master)];
  return slots + keys === 0 ? null : `${scene.nameOf(master)} has ${slots} slots, ${keys} keys`;
};

const hasRejoined: FailoverCheck = (scene, { master }) => {
  const follows = scene.nodes[master]?.master ?? -1;
  return follows >= 0 && follows === scene.headline.node
    ? null
    : `it replicates from ${scene.nameOf(follows)}`;
};

const CHECKS: Readonly<Record<HeadlineCode, Check>> = {
  ...STATE_CHECKS,
  ...WARNING_CHECKS,
  // Headlines for Cluster failovers in progress.
  deadUnnoticed: all(isDead, isUnnoticed),
  cutUnnoticed: all(isUnnoticed, takesWrites),
  silentUnnoticed: all(isUnnoticed),
  suspected: all(isSuspected),
  suspectedBusy: all(isSuspected),
  failed: all(hasFailed),
  delay: all(hasFailed, candidateFollows),
  votes: all(hasFailed, candidateFollows),
  votesRefused: all(candidateFollows),
  blocked: all(staysBarred),
  neverSynced: all(staysBarred),
  noMajority: all(isNeverReplaced),
  apart: all(isNeverReplaced),
  noReplica: all(isNeverReplaced),
  alone: all(isNeverReplaced),
  // Headlines for Sentinel failovers in progress.
  sdownDead: all(isDead, isUnnoticed),
  sdownCut: all(isUnnoticed),
  sdownSilent: all(isUnnoticed),
  costly: all(isNeverReplaced),
  barred: all(isNeverReplaced),
  noEligibleReplica: all(isNeverReplaced),
  wronglyDown: all(runs),
  // Headlines for finished failovers.
  returned: all(runs),
  won: all(winnerServes, hasLostItsSlots),
  replaced: all(winnerServes, hasLostItsSlots),
  promoted: all(winnerServes),
  split: all(winnerServes, takesWrites),
  minority: all(winnerServes, refusesWrites),
  stale: all(winnerServes, takesWrites),
  replacedRefusing: all(winnerServes, refusesWrites),
  needlessFailover: all(winnerServes, runs),
  emptied: all(runs, hasNothing),
  rejoined: all(hasRejoined),
  // Headlines for states without a failover.
  whole: isWhole,
  dissolved: servesNoSlot,
  slotsLost: missesSlots,
  misdirected: misdirects,
  slotless: (scene) => (scene.slotsOf(scene.headline.node) > 0 ? 'it has slots' : null),
  replicaDown: (scene) =>
    isOutOfService(scene) ?? takes(scene, scene.nodes[scene.headline.node]?.master ?? -1),
  replicaGone: isOutOfService,
  serverDown: isDownAndNotReplaced,
  downWithReplica: isDownAndNotReplaced,
  downWithoutReplica: isDownAndNotReplaced,
  slotlessDown: (scene) =>
    isOutOfService(scene) ??
    (scene.slotsOf(scene.headline.node) > 0 ? 'it still owns slots' : null),
  sentinelDown: (scene) => isOutOfService(scene) ?? serves(scene),
  sentinelGone: isOutOfService,
  sentinelsFew: (scene) => {
    const master = scene.nodes.findIndex(isMasterUp);
    const successor = master < 0 ? -1 : scene.successorAfterKill(master);
    return successor < 0
      ? null
      : `if the master is killed, ${scene.nameOf(successor)} replaces it within 30 s`;
  },
  // Headlines for persistent problems.
  notServed: (scene) => {
    const { nodes = [] } = scene.headline.cause ?? {};
    return nodes.some((node) => scene.answerOf(node, SOON_US) !== 'OK')
      ? null
      : 'each of the named nodes accepts a write';
  },
  leftOpen: (scene) => {
    const slot = scene.headline.move?.slot;
    const isOpen = scene.later(AGE_US).summary.openSlots.some((open) => open.slot === slot);
    return isOpen ? null : `slot ${slot} is closed a few seconds later`;
  },
  refusesWrites: (scene) => {
    const taker = scene.headline.cause?.nodes.find(
      (node) => scene.answerOf(node, SOON_US) === 'OK',
    );
    return taker === undefined ? null : `${scene.nameOf(taker)} accepts a write`;
  },
};

/** Returns why the headline is false, or null if it is true or there is none. */
export function checkHeadline(scene: Scene): string | null {
  const { code, areAllMastersRejecting } = scene.headline;
  const mistake = code === null ? null : CHECKS[code](scene);
  if (mistake !== null) return mistake;
  return areAllMastersRejecting ? servesNoSlot(scene) : null;
}
