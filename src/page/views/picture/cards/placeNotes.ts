import { centreOf, rightOf, type Box } from '../../../charts/cards/Box.ts';
import { TAG_HEIGHT, type CardsLayout } from '../../../charts/cards/CardsLayout.ts';
import { METER_SPACE_MIN } from '../../../charts/lanes/placeClients.ts';
import type { CardsModel } from './CardsModel.ts';
import type { MeterModel } from './marks/MarkModels.ts';
import type { Phrase } from './Phrase.ts';

export interface PlacedNotes {
  readonly slot: { readonly box: Box; readonly says: Phrase } | null;
  readonly meter: { readonly box: Box; readonly model: MeterModel } | null;
}

/** The share of a link's length that a meter takes. A pile keeps the rest. */
const METER_SHARE = 0.68;

/**
 * Places the most urgent meter whose card is thin, in the lane of the master that it is about. If that
 * lane has no room, the meter comes before the slot in the note's box.
 */
export function placeNotes({ meters, keySlot }: CardsModel, layout: CardsLayout): PlacedNotes {
  const cardOf = (node: number) => layout.cards.find((card) => card.node === node);
  const model = meters.find(({ node }) => cardOf(node)?.tags === null);
  const { left, right } = cardOf(model?.about ?? -1)?.piles ?? {};
  const area = [right, left].find(
    (one) => one && !one.isAbove && one.width >= METER_SPACE_MIN - 2.2,
  );
  const width = Math.min(20, (area?.width ?? 0) * METER_SHARE);
  const onLink = area && {
    x: rightOf(area) - width,
    y: centreOf(area).y - TAG_HEIGHT / 2,
    width,
    height: TAG_HEIGHT,
  };
  const box = onLink ?? layout.note;
  const meter = model && box ? { box, model } : null;
  const { note } = layout;
  return {
    meter,
    slot: keySlot && note && note !== meter?.box ? { box: note, says: keySlot.says } : null,
  };
}
