/** The piles of writes that a replica lacks, that are at risk, or that are lost. */
import { formatInteger } from '../../../../../model/base/formatQuantity.ts';
import type { NodePile, Pile, ReplicaPile } from '../../../../../model/protocol/Marks.ts';
import type { CardsMoment } from '../CardsMoment.ts';
import { say, type Phrase } from '../Phrase.ts';
import { describeLink, isCaughtUp, linkOf } from '../readReplication.ts';
import type { PileModel } from './MarkModels.ts';

/** An emptier output buffer is no cause for concern, so its limit is not drawn. */
const BUFFER_SHARE_MIN = 0.05;
const NO_WRITES = { count: 0, writes: [], followedAt: -1, sent: 0 };
const TONES = { lost: 'lost', atRisk: 'warning', only: 'quiet' } as const;

export function showsPiles(moment: CardsMoment): boolean {
  return moment.shows('writes') || moment.shows('lag');
}

export function readPiles(moment: CardsMoment, nodes: readonly number[]): readonly PileModel[] {
  const { piles, replicas } = moment.marks;
  const { withheld, hidesRisk = false } = moment.run;
  if (!showsPiles(moment) || withheld === 'charts') return [];
  return [
    // The number of writes that a replica lacks would answer an open prediction.
    ...(withheld === 'nothing' ? replicas : [])
      .filter((pile) => !isHarmless(moment, pile))
      .map((pile) => readLacking(moment, pile, nodes)),
    ...piles
      .filter(({ kind }) => kind !== 'atRisk' || !hidesRisk)
      .flatMap((pile) => readOwn(moment, pile)),
  ].filter(({ node }) => nodes.includes(node));
}

/**
 * A partition that fails some masters also cuts off replicas of healthy ones. Those masters keep their
 * writes, so only the replicas' cards state the lag.
 */
function isHarmless(moment: CardsMoment, pile: ReplicaPile): boolean {
  const { node, source } = pile;
  const { masters = [] } = moment.marks.suspicions ?? {};
  if (masters.length === 0 || followedIn(moment, pile) !== null) return false;
  if (masters.some((master) => moment.shardOf(master) === moment.shardOf(source))) return false;
  return moment.network.sides.some((side) => side.includes(source) && !side.includes(node));
}

function readLacking(moment: CardsMoment, pile: ReplicaPile, nodes: readonly number[]): PileModel {
  const { node } = pile;
  // The writes of a replica that is in sync are drawn only as messages on its link.
  const shown = isCaughtUp(moment, node) && followedIn(moment, pile) === null ? NO_WRITES : pile;
  const { count, writes, followedAt, sent } = shown;
  const bufferShare = pile.bufferShare < BUFFER_SHARE_MIN ? 0 : pile.bufferShare;
  // A replica of a replica also lacks the writes in its source's pile.
  const key = moment.factsOf(pile.source).isMaster ? 'cards.pile_lacking' : 'cards.pile_chained';
  const params = { ...paramsOf(moment, pile), source: moment.nameOf(pile.source) };
  const counted = count > 0 ? [say(key, 'quiet', params)] : [];
  const link = describeLink(moment, node, count > 0);
  const percent = Math.floor(100 * bufferShare);
  const buffer = bufferShare > 0 ? [say('cards.bufferFill', 'warning', { percent })] : [];
  const isConnected = linkOf(moment, node) === 'connected';
  const caption = isConnected ? [...counted, link, ...buffer] : [link, ...buffer, ...counted];
  const beside = count > 0 && nodes.includes(pile.source) ? choosePlace(moment, pile) : node;
  return {
    node,
    shard: moment.shardOf(node),
    beside,
    towards: beside === node ? pile.source : node,
    kind: 'lacking',
    contents: { count, writes, followedAt, sent, bufferShare },
    followed: followedIn(moment, pile),
    caption: beside === node ? caption : [say('cards.pile_blocked', 'quiet', params), ...buffer],
  };
}

/**
 * If a partition separates a master from all its replicas, the largest of their piles stays beside the
 * master, because the writes have not crossed. The master's pile of writes at risk replaces it.
 */
function choosePlace(moment: CardsMoment, { node, source }: ReplicaPile): number {
  const side = moment.network.sides.find((one) => one.includes(source));
  if (side === undefined || !moment.factsOf(source).isMaster || moment.hasEnded(source))
    return node;
  const piles = moment.marks.replicas.filter((one) => one.source === source);
  if (piles.some((one) => side.includes(one.node))) return node;
  const isAtRisk = moment.marks.piles.some((one) => one.node === source && one.kind === 'atRisk');
  if (isAtRisk && !moment.run.hidesRisk) return -1;
  return piles.toSorted((a, b) => b.count - a.count)[0]?.node === node ? source : -1;
}

/** The timeline counts the losses of earlier faults. A lesson step may have no timeline, so it draws them. */
function readOwn(moment: CardsMoment, { recent, ...whole }: NodePile): readonly PileModel[] {
  const pile = moment.isStaged ? whole : { ...whole, ...recent };
  const { node, kind, ...writes } = pile;
  if (writes.count === 0) return [];
  const key = pile.count < whole.count ? 'cards.pile_lostAgain' : (`cards.pile_${kind}` as const);
  return [
    {
      node,
      shard: moment.shardOf(node),
      beside: node,
      towards: -1,
      kind,
      contents: { ...writes, sent: 0, bufferShare: 0 },
      followed: followedIn(moment, pile),
      caption: [say(key, TONES[kind], paramsOf(moment, pile))],
    },
  ];
}

function followedIn({ followed }: CardsMoment, { followedAt }: Pile): string | null {
  return followedAt < 0 ? null : (followed?.command ?? null);
}

function paramsOf(moment: CardsMoment, { node, count }: NodePile | ReplicaPile): Phrase['params'] {
  return { count, many: formatInteger(count), name: moment.nameOf(node) };
}
