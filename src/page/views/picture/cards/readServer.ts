/** The card of a master or a replica. */
import { failoversOf } from '../../../../model/protocol/failover/episodeSources.ts';
import { formatInteger } from '../../../../model/base/formatQuantity.ts';
import { formatDuration } from '../../../../model/base/formatTime.ts';
import { UNAVAILABLE_ERRORS } from '../../../../model/protocol/Availability.ts';
import { ElectionPhase, NodeField, ProcessState } from '../../../../model/protocol/Frame.ts';
import { Rank, type Card, type CardLine } from './CardsModel.ts';
import type { CardsMoment } from './CardsMoment.ts';
import { say, type Phrase, type Ranked } from './Phrase.ts';
import { toRankedPhrases } from './readBadges.ts';
import { dataLines, textLine } from './readData.ts';
import { withLoad } from './readLoad.ts';
import { clusterOpinion } from './readOpinion.ts';
import { replicaLines } from './readReplication.ts';
import { describeSizes } from './readStaging.ts';
import { warningLines } from './readWarnings.ts';
import { acceptsWrites, claimantOf } from '../../../../analysis/runs/ownership.ts';
import { formatSlots } from '../../../../model/base/slotIntervals.ts';

export function readServerHeader(
  moment: CardsMoment,
  node: number,
): Pick<Card, 'shard' | 'look' | 'role'> {
  const { isMaster, isRemoved } = moment.factsOf(node);
  const isServing = isMaster && !isRemoved && moment.sourceOf(node) < 0;
  return {
    shard: moment.shardOf(node),
    look: !moment.isRunning(node) ? 'stopped' : isServing ? 'master' : 'replica',
    role: { ...roleOf(moment, node), rank: isMaster ? Rank.masterRole : Rank.role },
  };
}

export function readServer(
  moment: CardsMoment,
  node: number,
): Omit<Card, 'node' | 'name' | 'cuts'> {
  const { isMaster, isRemoved } = moment.factsOf(node);
  const isRunning = moment.isRunning(node);
  const header = readServerHeader(moment, node);
  const hasProcess = isRunning || moment.factsOf(node).state === ProcessState.paused;
  const hasOpinions = isRunning && moment.shows('opinions');
  const isServing = header.look === 'master';
  const hasKeys = !moment.isClusterNode(node) || moment.factsOf(node).slots > 0;
  const error = isServing && hasKeys ? refusalOf(moment, node) : '';
  const refusal = error === '' ? isServing && describeBlock(moment, node) : describeRefusal(error);
  const card: Omit<Card, 'node' | 'name' | 'cuts'> = {
    ...header,
    ...(refusal && { refusal }),
    badges: [
      ...(hasOpinions ? electionBadges(moment, node) : []),
      ...toRankedPhrases(Rank.election, isServing ? describeEpoch(moment, node) : null),
    ],
    lines: [
      ...dataLines(moment, node),
      ...(hasProcess && !isMaster && moment.shows('lag') ? replicaLines(moment, node) : []),
      ...(isRunning ? describeSizes(moment, node) : []).map((one) => textLine(Rank.data, one)),
      ...(isServing ? serviceLines(moment, node, error) : []),
      ...warningLines(moment, node),
      ...(hasOpinions ? eligibilityLines(moment, node) : []),
      ...(isRunning && moment.showsOpinionOf(node) && moment.isClusterNode(node) && !isRemoved
        ? clusterOpinion(moment, node)
        : []),
    ],
  };
  return { ...card, ...withLoad(moment, node, card) };
}

function roleOf(moment: CardsMoment, node: number): Phrase {
  const { state, isMaster } = moment.factsOf(node);
  const membership = moment.membershipOf(node);
  const source = moment.sourceOf(node);
  if (membership === 'joining' && source >= 0)
    return say('cards.role_joiningReplica', 'plain', { name: moment.nameOf(source) });
  if (membership === 'leaving' || (membership === 'joining' && !moment.owners.has(node)))
    return say(`cards.role_${membership}`);
  // A Cluster node learns its role from nodes.conf, which it has not read before its first start.
  if (state === ProcessState.starting && moment.isCluster) return say('cards.role_node');
  return isMaster ? masterRole(moment, node) : replicaRole(moment, node);
}

function replicaRole(moment: CardsMoment, node: number): Phrase {
  const { master } = moment.factsOf(node);
  if (master < 0) return say('cards.role_replica');
  return say('cards.role_replicaOf', 'plain', { name: moment.nameOf(master) });
}

function masterRole(moment: CardsMoment, node: number): Phrase {
  const { isCluster, summary } = moment;
  const hasEnded = moment.hasEnded(node);
  if (isCluster && !moment.isClusterNode(node)) return say('cards.role_standalone');
  if (moment.factsOf(node).isRemoved) return say('cards.role_removed');
  const standing = claimantOf(summary, node)?.standing;
  // A stopped node that has lost its nodes.conf also has no slots, and may have been a replica.
  if (isCluster && standing === undefined)
    return say(hasEnded ? 'cards.role_node' : 'cards.role_noSlots');
  if (standing === 'promoted') return say('cards.role_promoted');
  if (standing === 'unannounced' && isCluster) return say('cards.role_master');
  if (standing === 'unnamed' || standing === 'unannounced') return say('cards.role_unnamed');
  // A paused master has lost its slots for good, but under Sentinel it keeps its role when it resumes.
  const isStopped = hasEnded || (isCluster && !moment.isRunning(node));
  if (standing === 'replaced')
    return say(isStopped ? 'cards.role_replacedMaster' : 'cards.role_oldMaster');
  if (isStopped && standing === 'rival' && isCluster) return say('cards.role_noSlots');
  const last = failoversOf(summary).findLast(
    ({ outcome, master, winner }) => outcome === 'won' && (master === node || winner === node),
  );
  return say(last?.winner === node && !hasEnded ? 'cards.role_newMaster' : 'cards.role_master');
}

function electionBadges(moment: CardsMoment, node: number): readonly Ranked[] {
  const { election } = moment.factsOf(node);
  if (election === ElectionPhase.delay && moment.field(node, NodeField.isBarred) === 0) {
    const leftUs = Math.max(0, moment.field(node, NodeField.electionStartsAtUs) - moment.nowUs);
    const time = leftUs === 0 ? '0 ms' : formatDuration(leftUs);
    return toRankedPhrases(Rank.election, say('cards.electionIn', 'vote', { time }));
  }
  if (election === ElectionPhase.votes)
    return toRankedPhrases(Rank.masterRole, say('cards.candidate', 'vote'));
  if (moment.sentinels.some(({ promoted }) => promoted === node) && !moment.factsOf(node).isMaster)
    return toRankedPhrases(Rank.masterRole, say('cards.chosen', 'vote'));
  return [];
}

/** Two masters that claim the same slots show their epochs, of which the higher one prevails. */
function describeEpoch(moment: CardsMoment, node: number): Phrase | null {
  const { ranges = [] } = moment.summary.slots ?? {};
  const range = ranges.find(({ owner, rival }) => rival >= 0 && (owner === node || rival === node));
  if (range === undefined || moment.run.withheld !== 'nothing') return null;
  const epoch = String(moment.field(node, NodeField.configEpoch));
  return say('cards.epoch', range.owner === node ? 'strong' : 'plain', { epoch });
}

/** The first word of the error with which a running master rejects writes, or an empty string. */
export function refusalOf(moment: CardsMoment, node: number): string {
  const refusal = claimantOf(moment.summary, node)?.refusal;
  return refusal ? UNAVAILABLE_ERRORS[refusal] : '';
}

/** The headline names CLUSTERDOWN, which would otherwise be repeated on every master. */
function describeRefusal(error: string): Phrase {
  return error === UNAVAILABLE_ERRORS.clusterDown
    ? say('cards.clusterDown', 'failed')
    : say('cards.refuses', 'failed', { error });
}

/** A master whose clients wait, as during `MIGRATE` or `CLIENT PAUSE`, sends them no error. */
function describeBlock({ summary }: CardsMoment, node: number): Phrase | null {
  const isBlocked = claimantOf(summary, node) !== undefined && !acceptsWrites(summary, node);
  return isBlocked ? say('cards.acceptsNoWrites', 'failed') : null;
}

function serviceLines(moment: CardsMoment, node: number, error: string): readonly CardLine[] {
  const { slots, openSlots } = moment.summary;
  const claimed = slots?.ranges.filter(({ rival }) => rival === node) ?? [];
  const open = openSlots.flatMap(({ slot, sides }) =>
    sides.flatMap(({ node: side, state }) =>
      side === node && state !== 'closed' ? say(`cards.${state}`, 'warning', { slot }) : [],
    ),
  );
  const isMoving = moment.summary.operators.some(({ state }) => state === 'running');
  const claim = say('cards.stillClaims', 'warning', { slots: claimed.map(formatSlots).join(', ') });
  return [
    ...(error === '' ? [] : [textLine(Rank.trouble, describeRefusal(error))]),
    ...(claimed.length > 0 ? [textLine(Rank.detail, claim)] : []),
    // While redis-cli is moving slots, the arrow between the masters shows the open slot.
    ...(isMoving ? [] : open.slice(0, 1).map((phrase) => textLine(Rank.warning, phrase))),
  ];
}

/** While the Sentinels look for a new master, each replica shows how they rate it. */
function eligibilityLines({ sentinels, run }: CardsMoment, node: number): readonly CardLine[] {
  const views = sentinels.filter(({ isOdown, promoted }) => isOdown && promoted < 0);
  const view = views.find(({ step }) => step !== 'none') ?? views[0];
  const replica = view?.replicas.find((one) => one.node === node);
  const isChosen = sentinels.some(({ name, promoted }) => name === view?.name && promoted >= 0);
  if (replica === undefined || isChosen || run.hidesCause || run.withheld !== 'nothing') return [];
  const { ineligible, priority, offset } = replica;
  // The Sentinel asks for a new INFO before it chooses, so an old one rules out no replica yet.
  if (ineligible === 'oldInfo' && view?.step !== 'select_slave') return [];
  if (ineligible !== null)
    return [textLine(Rank.opinion, say(`sentinels.ineligible_${ineligible}`, 'warning'))];
  const rating = { priority, offset: formatInteger(offset) };
  const phrase = say('cards.eligible', 'quiet', rating);
  const wrapped = [say('cards.priority', 'quiet', rating), say('cards.offset', 'quiet', rating)];
  return [{ kind: 'text', rank: Rank.opinion, phrase, wrapped }];
}
