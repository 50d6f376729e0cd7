/** Turns the model into shapes, and chooses the one that fits the room. */
import { addPlaceholders } from '../../../charts/cards/addPlaceholders.ts';
import type { CardsLayout, CardsShape, Staging } from '../../../charts/cards/CardsLayout.ts';
import {
  isPhoneRoom,
  layoutCards,
  layoutInColumns,
  layoutInRows,
  layoutOneShard,
  type Room,
} from '../../../charts/cards/layoutCards.ts';
import type { Band, CardsModel } from './CardsModel.ts';
import { countLines } from './fitCard.ts';
import { isBold, longestOf, say } from './Phrase.ts';
import type { Fit } from './useFit.ts';
import { NO_CLIENTS } from './readClients.ts';

/** The room for the separator between two parts of a heading. */
export const SEPARATOR_WIDTH = 1.1;

export interface Shapes {
  readonly plain: CardsShape;
  /** The shape with a band for each site or machine, if there are any. */
  readonly places: CardsShape | null;
  readonly staging: Staging | null;
}

export interface Arranged {
  readonly layout: CardsLayout;
  readonly hasPlaceBands: boolean;
}

/** @param expanded the node whose card a phone shows in full, or -1 */
export function shapesOf(model: CardsModel, fit: Fit, expanded: number, hasBar = true): Shapes {
  const widthOf = ({ heading }: Band): number =>
    heading.reduce(
      (sum, one) => sum + fit.measure(longestOf(fit.t, one), isBold(one)) + SEPARATOR_WIDTH,
      0,
    );
  const lines = countLines(model.cards.find(({ node }) => node === expanded)?.lines ?? []);
  const shapeOf = (bands: readonly Band[], dividerWidth: number): CardsShape => ({
    bands: bands.map((band) => ({ stacks: band.stacks, headingWidth: Math.ceil(widthOf(band)) })),
    dividerWidth,
    hasSentinels: model.hasSentinels,
    focus: model.focus,
    hasBar: model.staging?.hasBar ?? hasBar,
    hasClients: model.clients.length > 0,
    hasApplication: model.hasApplication,
    hasConsole: model.staging === null && model.commands.length > 0,
    ...(model.instances.length > 1 && { instances: model.instances.map(({ band }) => band) }),
    ...(model.load && { load: { hasDistribution: model.bar.kind === 'slots' } }),
    expanded: lines > 0 ? { node: expanded, lines: lines + 1 } : null,
  });
  const label = fit.measure(longestOf(fit.t, say('cards.partition')), true);
  return {
    plain: shapeOf(model.bands, Math.ceil(label) + 3),
    places: model.places.length > 0 ? shapeOf(model.places, 0) : null,
    staging: model.staging,
  };
}

/** Returns null if the cards do not fit. Sites that do not fit as bands become badges. */
export function arrangeAll({ plain, places }: Shapes, room: Room): Arranged | null {
  const banded = places && !isPhoneRoom(room) ? layoutInColumns(places, room) : null;
  // Compact cards of a Sentinel deployment use the width better as two rows than as two columns.
  const rows =
    !plain.hasBar && plain.hasSentinels && !isPhoneRoom(room) ? layoutInRows(plain, room) : null;
  const layout = banded ?? rows ?? layoutCards(plain, room);
  return layout && { layout, hasPlaceBands: banded !== null };
}

/** Arranges the cards together with the buttons that add nodes. A phone has only their menu. */
export function arrangeWithPlaceholders(shapes: Shapes, room: Room): Arranged | null {
  const bare = arrangeAll(shapes, room);
  if (bare === null) return null;
  const banded = bare.hasPlaceBands ? shapes.places : null;
  const layoutOf = banded === null ? layoutCards : layoutInColumns;
  const layout = addPlaceholders(banded ?? shapes.plain, bare.layout, (shape) =>
    isPhoneRoom(room) ? null : layoutOf(shape, { ...room, canScroll: false }),
  );
  return { ...bare, layout };
}

export function arrangeShard({ plain }: Shapes, room: Room): Arranged {
  return { layout: layoutOneShard({ ...plain, hasBar: false }, room), hasPlaceBands: false };
}

export function withoutClients(model: CardsModel): CardsModel {
  const links = model.links.filter(({ from, to }) => from >= 0 && to >= 0);
  return { ...model, links, ...NO_CLIENTS, commands: [] };
}

/** Reduces a model to the shard whose last writes it shows. */
export function oneShardOf(model: CardsModel): CardsModel {
  const bands = model.bands
    .map((band) => {
      const stack = band.stacks[model.focus] ?? [];
      return { ...band, nodes: stack.map(({ node }) => node), stacks: [stack] };
    })
    .filter(({ nodes }) => nodes.length > 0);
  const nodes = new Set(bands.flatMap((band) => band.nodes));
  return {
    ...model,
    cards: model.cards.filter(({ node }) => nodes.has(node)),
    bands,
    places: [],
    hasSentinels: false,
    focus: 0,
    links: model.links.filter(({ from, to }) => nodes.has(from) && nodes.has(to)),
    ...NO_CLIENTS,
    commands: [],
  };
}
