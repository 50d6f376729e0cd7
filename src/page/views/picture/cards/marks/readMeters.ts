/** Chooses the meters that the picture shows. */
import { formatDuration } from '../../../../../model/base/formatTime.ts';
import type { Meter } from '../../../../../model/protocol/Marks.ts';
import type { CardsMoment } from '../CardsMoment.ts';
import { say } from '../Phrase.ts';
import type { MeterModel } from './MarkModels.ts';

const URGENCY: readonly Meter['kind'][] = ['votes', 'quorum', 'reports', 'reach'];

/**
 * Returns the meters with the subject's and the most urgent first. Every candidate has one. Of the nodes that count the
 * suspicions of one master, only the one with the highest count has one, until there is a candidate.
 */
export function readMeters(moment: CardsMoment, nodes: readonly number[]): readonly MeterModel[] {
  const isOfSubject = ({ about, kind }: Meter): number =>
    Number(about === moment.suspect && kind !== 'reach');
  const meters = moment.marks.meters
    .filter(
      ({ node, kind, counted }) => nodes.includes(node) && (kind === 'votes' || counted.length > 0),
    )
    .filter(({ node }) => moment.shows('opinions') || moment.factsOf(node).isSentinel)
    .filter((meter) => !isAside(moment, meter))
    .toSorted(
      (a, b) =>
        isOfSubject(b) - isOfSubject(a) ||
        URGENCY.indexOf(a.kind) - URGENCY.indexOf(b.kind) ||
        b.counted.length - a.counted.length ||
        (a.delay?.leftMs ?? 0) - (b.delay?.leftMs ?? 0),
    );
  const isShown = (meter: Meter): boolean =>
    meter.kind === 'votes' ||
    meter.kind === 'reach' ||
    meter === meters.find(({ about }) => about === meter.about);
  return meters.filter(isShown).map(({ node, kind, about, counted, others, needed, ...meter }) => {
    // A countdown foretells the winner, for which a lesson may be asking.
    const delay = moment.run.withheld === 'nothing' ? meter.delay : undefined;
    const names = [...counted, ...others].map((one) => (one < 0 ? '' : moment.nameOf(one)));
    const params = { name: moment.nameOf(node), about: moment.nameOf(about), have: counted.length };
    return {
      node,
      kind,
      about,
      titled: delay ? 'delay' : titleOf(moment, kind),
      needed,
      // A quorum can be higher than the number of Sentinels.
      boxes: Array.from({ length: Math.max(names.length, needed) }, (_, at) => names[at] ?? ''),
      count: counted.length,
      ...(delay && {
        countdown: countdownOf(
          delay,
          meters.filter((one) => one.about === about),
        ),
      }),
      says: say(`cards.meter_${kind}`, 'plain', { ...params, need: needed }),
    };
  });
}

/**
 * Of the meters about other nodes than the subject, an election stays until it is won. The masters that
 * a node reaches are left out during a partition, whose sides say whether they have a majority.
 */
function isAside(moment: CardsMoment, { node, kind, about }: Meter): boolean {
  if (kind === 'reach')
    return moment.network.sides.length > 0 && (!moment.isStaged || moment.suspect >= 0);
  if (moment.suspect < 0 || about === moment.suspect) return false;
  return moment.isCluster && moment.factsOf(node).isMaster;
}

function titleOf({ suspect }: CardsMoment, kind: Meter['kind']): MeterModel['titled'] {
  return suspect >= 0 && (kind === 'votes' || kind === 'quorum') ? `${kind}About` : kind;
}

/** All rivals share the scale of the longest delay, so that their bars can be compared. */
function countdownOf(
  { leftMs }: NonNullable<Meter['delay']>,
  rivals: readonly Meter[],
): NonNullable<MeterModel['countdown']> {
  const scaleMs = Math.max(1, leftMs, ...rivals.map(({ delay }) => delay?.wholeMs ?? 0));
  const leads = rivals.every(
    ({ kind, delay }) => kind !== 'votes' || (delay?.leftMs ?? -1) >= leftMs,
  );
  return {
    leads,
    filled: 1 - leftMs / scaleMs,
    time: leftMs > 0 ? formatDuration(leftMs * 1_000) : '',
  };
}
