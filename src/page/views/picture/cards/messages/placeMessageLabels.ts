import { memoizeLast } from '../../../../../model/base/memoizeLast.ts';
import { boxAround, type Box } from '../../../../charts/cards/Box.ts';
import {
  freePlaceAlongside,
  freePlaceNear,
  freePlaceOn,
  lengthOf,
  pointAlong,
} from '../../../../charts/cards/route.ts';
import { PacketKind } from '../../../../../model/protocol/Frame.ts';
import { labelSizeOf, placeLabels } from '../placeLabels.ts';
import type { DrawnMessage, CardsTraffic } from './messagesOf.ts';

const LABELS_MAX = 4;
/** Enough for the messages of two Sentinels among five. */
const SENTINEL_LABELS_MAX = 8;
const SYMBOL_SIZE = 1.4;

const memoizeLabels = memoizeLast<ReturnType<typeof placeLabels>>();

export function arrowLabelsOf({
  links,
  layout,
  router,
  fit,
}: CardsTraffic): ReturnType<typeof placeLabels> {
  return memoizeLabels([links, layout, router, fit], () => placeLabels(links, layout, router, fit));
}

/**
 * A label follows its message. It is left out while it would cover other text, and a vote whose arrow
 * has a label gets no second one.
 *
 * @returns the box of each message's label, or null
 */
export function placeMessageLabels(
  traffic: CardsTraffic,
  messages: readonly DrawnMessage[],
): (Box | null)[] {
  const speaking = messages.filter(({ says }) => says !== '');
  const most = speaking.some(({ isOfSentinels }) => isOfSentinels)
    ? SENTINEL_LABELS_MAX
    : LABELS_MAX;
  if (speaking.length === 0 || speaking.length > most) return messages.map(() => null);
  const labels = arrowLabelsOf(traffic);
  const taken = [...traffic.router.obstacles, ...labels.map(({ box }) => box)];
  const isLabelled = ({ kind, from, to }: DrawnMessage): boolean =>
    (kind === PacketKind.vote || kind === PacketKind.sentinelVote) &&
    labels.some(({ link }) => link.kind === 'vote' && link.from === from && link.to === to);
  return messages.map((message) => {
    const box =
      message.says === '' || isLabelled(message) ? null : findPlace(traffic, message, taken);
    if (box !== null) taken.push(box);
    return box;
  });
}

function findPlace(
  { layout, fit }: CardsTraffic,
  { route, progress, kind, says, isOfSentinels }: DrawnMessage,
  taken: readonly Box[],
): Box | null {
  const size = labelSizeOf(says, fit);
  const clear = Math.min(0.5, (size.width / 2 + 1.2) / lengthOf(route));
  const along = progress < 0.5 ? progress + clear : progress - clear;
  if (!isOfSentinels) return freePlaceOn(route, along, size, taken, layout);
  // The routes of a Sentinel's messages are close together at its card, and apart at their other ends.
  const end = kind === PacketKind.sentinelVote ? 0.3 : 0.7;
  const symbol = boxAround(pointAlong(route, progress), SYMBOL_SIZE, SYMBOL_SIZE);
  return (
    freePlaceAlongside(route, end, size, [...taken, symbol], layout) ??
    freePlaceAlongside(route, end, size, taken, layout) ??
    freePlaceNear(route, size, taken, layout)
  );
}
