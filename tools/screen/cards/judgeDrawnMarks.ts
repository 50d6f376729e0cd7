/**
 * Compares the drawn piles, rings and meters with the engine's, which `../marks` compares with the
 * nodes' state. The picture may leave out a mark only for a reason that is listed here.
 */
import { isDeepStrictEqual } from 'node:util';
import type {
  Marks,
  Meter,
  NodePile,
  Pile,
  ReplicaPile,
  TimeoutMark,
} from '../../../src/model/protocol/Marks.ts';
import type { CardsModel } from '../../../src/page/views/picture/cards/CardsModel.ts';
import type {
  MeterModel,
  PileModel,
  RingModel,
} from '../../../src/page/views/picture/cards/marks/MarkModels.ts';
import { RING_STEPS } from '../../../src/page/views/picture/cards/marks/readRing.ts';
import type { Deployment } from '../evidence/Deployment.ts';
import { differs, unless, type Judgement, type Verdict } from '../Judgement.ts';
import { IN_SYNC_US } from './dataChecks.ts';

/** The limit of an emptier output buffer is not drawn. */
const BUFFER_SHARE_MIN = 0.05;

export function judgeDrawnMarks(
  model: CardsModel,
  marks: Marks,
  now: Deployment,
): readonly Judgement[] {
  return model.cards.flatMap(({ node, name, ring }) => {
    const own = <Mark extends { readonly node: number }>(all: readonly Mark[]): readonly Mark[] =>
      all.filter((one) => one.node === node);
    const drawn = (kind: PileModel['kind']) =>
      own(model.piles).find((one) => one.kind === kind)?.contents;
    const verdicts: readonly (readonly [string, Verdict])[] = [
      [
        'lacking',
        drawn('lacking') === undefined && isCutFromHealthyMaster(node, marks, now)
          ? null
          : judgeLacking(drawn('lacking'), own(marks.replicas)[0], now),
      ],
      ...(['atRisk', 'lost', 'only'] as const).map(
        (kind) =>
          [
            kind,
            judgeOwn(
              drawn(kind),
              own(marks.piles).find((one) => one.kind === kind),
            ),
          ] as const,
      ),
      ['ring', judgeRing(ring, own(marks.timeouts)[0], marks, now)],
      [
        'meter',
        judgeMeter(own(model.meters)[0], own(marks.meters)[0], now) ??
          judgeOmission(node, model, marks, now),
      ],
    ];
    return verdicts.map(([kind, why]) => ({ kind: `cards.drawn.${kind}`, claim: name, why }));
  });
}

/** Writes that were lost before the latest fault are left to the timeline's count. */
function judgeOwn(drawn: Pile | undefined, pile: NodePile | undefined): Verdict {
  const recent = pile?.recent ?? pile;
  return comparePile(drawn, recent?.count === 0 ? undefined : recent);
}

function comparePile(drawn: Pile | undefined, pile: Pile | undefined): Verdict {
  const [shown, actual] = [drawn, pile].map((one) => [one?.count, one?.writes, one?.followedAt]);
  return unless(
    isDeepStrictEqual(shown, actual),
    `the engine's pile has ${pile?.count ?? 0} writes`,
  );
}

/** While other masters are suspected, the card of a partitioned replica states its lag without a pile. */
function isCutFromHealthyMaster(node: number, marks: Marks, now: Deployment): boolean {
  const { source = -1 } = marks.replicas.find((one) => one.node === node) ?? {};
  const { masters = [] } = marks.suspicions ?? {};
  return masters.length > 0 && !masters.includes(source) && now.drops(source, node);
}

/** The newest writes of a replica that is in sync are not drawn. */
function judgeLacking(
  drawn: PileModel['contents'] | undefined,
  pile: ReplicaPile | undefined,
  now: Deployment,
): Verdict {
  if (drawn === undefined || pile === undefined) return comparePile(drawn, pile);
  const isRecent = pile.writes.every(({ ackedAtUs }) => now.nowUs - ackedAtUs < IN_SYNC_US);
  if (drawn.count === 0 && isRecent) return null;
  const share = pile.bufferShare < BUFFER_SHARE_MIN ? 0 : pile.bufferShare;
  return (
    comparePile(drawn, pile) ??
    differs(drawn.sent, pile.sent, 'the number of sent writes') ??
    differs(drawn.bufferShare, share, 'the share of the output buffer')
  );
}

/** A voter's timeout is drawn until the failure is agreed, and a replica's if there are no voters. */
function mustDraw(
  { node, peer, state, setting }: TimeoutMark,
  { meters }: Marks,
  now: Deployment,
): boolean {
  if (setting === 'repl-timeout') return !now.isCluster && now.sentinels.length === 0;
  if (now.isCluster) return now.owners().includes(node) && state !== 'failed';
  return !meters.some(({ kind, about }) => kind === 'votes' && about === peer);
}

function judgeRing(
  ring: RingModel | undefined,
  mark: TimeoutMark | undefined,
  marks: Marks,
  now: Deployment,
): Verdict {
  if (mark === undefined) return unless(ring === undefined, 'the engine has no ring');
  const { state, peer, waitedUs, timeoutUs } = mark;
  if (ring === undefined)
    return unless(!mustDraw(mark, marks, now), `the engine has a ring for ${now.nameOf(peer)}`);
  const share = waitedUs / timeoutUs;
  return (
    differs([ring.state, ring.peer], [state, peer], "the engine's ring") ??
    unless(
      ring.filled <= share && share - ring.filled <= 1 / RING_STEPS,
      `${share} of the timeout has passed`,
    )
  );
}

function judgeMeter(
  drawn: MeterModel | undefined,
  meter: Meter | undefined,
  now: Deployment,
): Verdict {
  if (drawn === undefined) return null;
  if (meter === undefined) return 'the engine has no meter';
  const { node, kind, about, counted, others, needed } = meter;
  const { key, params } = drawn.says;
  const names = [...counted, ...others].map((one) => (one < 0 ? '' : now.nameOf(one)));
  while (names.length < needed) names.push('');
  return (
    differs(
      [drawn.kind, drawn.count, drawn.needed, drawn.boxes],
      [kind, counted.length, needed, names],
      "the engine's meter",
    ) ??
    differs(
      [key, params['name'], now.nodeNamed(params['about']), params['have'], params['need']],
      [`cards.meter_${kind}`, now.nameOf(node), about, counted.length, needed],
      'the right text',
    )
  );
}

/** A count of suspicions gives way to a candidate's votes, or to a count that is at least as high. */
function judgeOmission(node: number, model: CardsModel, marks: Marks, now: Deployment): Verdict {
  const { meters, suspicions } = marks;
  const drawn = meters.filter((one) => model.meters.some((shown) => shown.node === one.node));
  const meter = meters.find((one) => one.node === node);
  if (meter === undefined || drawn.includes(meter)) return null;
  const { kind, about, counted } = meter;
  // The heading of each side of a partition counts the masters that it reaches.
  if (kind === 'reach' && model.bands.length > 1) return null;
  // Of the meters about other nodes than the subject, only a running election must be drawn.
  const isOver = kind === 'votes' && now.isCluster && now.isMaster(node);
  if (suspicions && about !== suspicions.subject && (kind === 'reach' || isOver)) return null;
  const isReplaced = drawn.some(
    (one) => one.about === about && (one.kind === 'votes' || one.counted.length >= counted.length),
  );
  const mayBeOmitted =
    kind !== 'votes' && (counted.length === 0 || (kind !== 'reach' && isReplaced));
  return unless(mayBeOmitted, `the engine has a ${kind} meter`);
}
