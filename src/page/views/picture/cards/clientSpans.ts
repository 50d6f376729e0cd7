/** The parts of a client's edge from which its bands and lines lead to the lanes. */
import { centreOf } from '../../../charts/cards/Box.ts';
import type { CardsLayout, PlacedClient } from '../../../charts/cards/CardsLayout.ts';
import { instanceAt } from '../../../charts/cards/clientEnds.ts';
import type { Wiring } from '../../../charts/cards/Router.ts';
import type { VerticalSpan } from '../../../charts/lanes/laneShapes.ts';
import { SLOT_COUNT } from '../../../../model/base/slotCount.ts';
import type { CardsModel, InstanceModel } from './CardsModel.ts';

export interface ClientSpan extends VerticalSpan {
  readonly shard: number;
  /** The node that the client's map names there, or -1. */
  readonly node: number;
}

/** The height of each band of a client that has no map. */
const BAND_HEIGHT = 2.6;

export function mapOf({ instances }: CardsModel, { end }: PlacedClient): InstanceModel['map'] {
  return instances[Math.max(0, instanceAt(end))]?.map ?? null;
}

export function spansOf(client: PlacedClient, model: CardsModel): readonly ClientSpan[] {
  const { map: box, kind, edge } = client;
  if (box !== null) {
    const yOf = (slot: number): number => box.y + (box.height * slot) / SLOT_COUNT;
    return (mapOf(model, client) ?? []).flatMap(({ first, last, node, shard }) =>
      node < 0 ? [] : { top: yOf(first), bottom: yOf(last + 1), node, shard },
    );
  }
  const isSummary = kind === 'application' && model.instances.length > 1;
  if (edge === 'top' || kind === 'you' || isSummary || model.bar.kind === 'slots') return [];
  const lanes = model.lanes.filter(({ states }) => states[0] !== 'idle');
  const height = Math.min(BAND_HEIGHT, (client.height - 1.4) / lanes.length);
  const top = centreOf(client).y - (lanes.length * height) / 2;
  return lanes.map(({ shard }, at) => ({
    top: top + at * height,
    bottom: top + (at + 1) * height,
    node: -1,
    shard,
  }));
}

/** A line starts at the largest span that names its node or, for a replica, its shard. */
export function outletsOf(model: CardsModel, { clients }: CardsLayout): Wiring['outlets'] {
  return clients.flatMap((client) => {
    const spans = spansOf(client, model).toSorted((a, b) => b.bottom - b.top - (a.bottom - a.top));
    return model.cards.flatMap(({ node, shard }) => {
      const span =
        spans.find((one) => one.node === node) ?? spans.find((one) => one.shard === shard);
      if (span === undefined) return [];
      // A replica's line starts below its master's. The ends change in steps, so that a migration rarely changes the routes.
      const top = span.node === node || span.node < 0 ? span.top : (span.top + span.bottom) / 2;
      return [[client.end, node, { top: stepOf(top), bottom: stepOf(span.bottom) }] as const];
    });
  });
}

function stepOf(y: number): number {
  return Math.round(4 * y) / 4;
}
