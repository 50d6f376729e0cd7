/** Turns the model into shapes, and chooses the one that fits the room. */
import type { CardsLayout, CardsShape, ClientShape } from '../../../charts/cards/CardsLayout.ts';
import { CONSOLE_END, instanceEnd } from '../../../charts/cards/clientEnds.ts';
import { layoutLanes, type Room } from '../../../charts/lanes/layoutLanes.ts';
import { CLIENT_END } from '../../../../model/protocol/Frame.ts';
import type { Band, Card, CardsModel } from './CardsModel.ts';
import { NAME_SCALES, NAME_WIDTH_MAX } from './fitCard.ts';
import { NO_CLIENTS } from './readClients.ts';
import type { Fit } from './useFit.ts';

/** The room for the separator between two parts of a heading. */
export const SEPARATOR_WIDTH = 1.1;

export interface Shapes {
  readonly plain: CardsShape;
  /** The shape with a column for each site, machine or network, if there are any. */
  readonly places: CardsShape | null;
  readonly hasSites: boolean;
}

export interface Arranged {
  readonly layout: CardsLayout;
  readonly hasPlaceBands: boolean;
}

interface Extras {
  /** Whether the bar is drawn. By default, it is drawn if nothing else in the picture replaces it. */
  readonly hasBar?: boolean | undefined;
  readonly canAdd?: boolean;
  /** The only selected node, whose lane is enlarged if the lanes are thin. */
  readonly selected?: number;
}

export function shapesOf(model: CardsModel, fit: Fit, extras: Extras = {}): Shapes {
  const { bar, staging, cards, sentinels } = model;
  const widthOf = (some: readonly Card[]): number =>
    Math.min(
      NAME_WIDTH_MAX,
      Math.max(0, ...some.map(({ name }) => fit.measure(name, true))) * NAME_SCALES.small,
    );
  const shapeOf = (bands: readonly Band[], isPartition: boolean): CardsShape => ({
    lanes: model.lanes.map(({ shard, members }) => ({ shard, members })),
    bands: bands.map(({ nodes, side = 0 }, at) => ({ nodes, side: isPartition ? at : side })),
    sentinels,
    clients: listClients(model),
    lines: model.lines,
    nameWidth: widthOf(cards.filter(({ shard }) => shard >= 0)),
    sentinelNameWidth: widthOf(cards.filter(({ shard }) => shard < 0)),
    enlarged: cards.find(({ node }) => node === extras.selected)?.shard ?? -1,
    isStaged: staging !== null,
    isWide: staging?.isWide === true,
    hasSlots: bar.kind === 'slots',
    bar: chooseBar(model, extras.hasBar),
    hasPiles: model.hasPiles,
    hasMeters: sentinels.length > 0 || bar.kind === 'slots',
    hasSlotNote: model.keySlot !== null,
    hasLoadLegend: model.load !== null,
    canAdd: extras.canAdd === true,
  });
  return {
    plain: shapeOf(model.bands, true),
    places: model.places.length > 0 ? shapeOf(model.places, false) : null,
    hasSites: model.places[0]?.site !== undefined,
  };
}

/** The lanes' heads and the clients' maps show the slots, and the Sentinels' lines show the master. */
function chooseBar(model: CardsModel, wanted: boolean | undefined): CardsShape['bar'] {
  const { bar, staging, sentinels } = model;
  if (wanted === false) return null;
  if (wanted === true || staging?.hasBar) return bar.kind;
  if (staging !== null || sentinels.length > 0) return null;
  if (bar.kind === 'master') return bar.kind;
  const hasHoles = bar.segments.some(({ owner }) => owner < 0);
  return hasHoles ? 'slots' : 'slotsIfNoMap';
}

function listClients(model: CardsModel): readonly ClientShape[] {
  const { you, clients, instances, hasApplication, staging } = model;
  const several = instances.length > 1 ? instances : [];
  const kind = staging?.hasConsole ? 'console' : hasApplication ? 'application' : 'clients';
  const only = kind === 'console' || several.length > 0 ? undefined : instances[0];
  const common = {
    end: CLIENT_END,
    kind,
    side: only?.band ?? -1,
    hasMap: Boolean(only?.map),
  } as const;
  return [
    ...(you === null
      ? []
      : [{ end: CONSOLE_END, kind: 'you', side: you.band, hasMap: false } as const]),
    ...(clients.length > 0 || kind === 'console' ? [common] : []),
    ...several.map(
      ({ band, map }, at) =>
        ({ end: instanceEnd(at), kind: 'instance', side: band, hasMap: map !== null }) as const,
    ),
  ];
}

/** Sites are columns if they fit the width, and machines and networks if they also leave the cards their lines. */
export function arrangeAll({ plain, places, hasSites }: Shapes, room: Room): Arranged {
  const banded = places && (hasSites || !plain.isStaged) ? layoutLanes(places, room) : null;
  const hasPlaceBands =
    banded !== null &&
    banded.width * banded.fontPx < room.widthPx + 1 &&
    (hasSites || banded.cards.every(({ lane, lines }) => lane < 0 || lines > 0));
  return { layout: hasPlaceBands ? banded : layoutLanes(plain, room), hasPlaceBands };
}

export function withoutClients(model: CardsModel): CardsModel {
  const links = model.links.filter(({ from, to }) => from >= 0 && to >= 0);
  return { ...model, links, ...NO_CLIENTS, you: null, keySlot: null };
}
