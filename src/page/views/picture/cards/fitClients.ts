/** Decides what a card of the clients shows at its size. */
import { clamp, rightOf, type Box } from '../../../charts/cards/Box.ts';
import type { PlacedClient } from '../../../charts/cards/CardsLayout.ts';
import { instanceAt } from '../../../charts/cards/clientEnds.ts';
import { SEPARATOR_WIDTH } from './arrangeCards.ts';
import type { CardsModel } from './CardsModel.ts';
import { longestOf, type Phrase } from './Phrase.ts';
import type { Fit } from './useFit.ts';

/** These lengths are in em, and match Clients.module.css. */
export const LAPTOP_WIDTH = 1.36;
/** In a narrow card, the laptops shrink, so that their number stays true. */
const LAPTOP_WIDTH_MIN = 0.75;
const LAPTOPS_MAX = 10;
const LINE_HEIGHT = 1.6;
const TITLE_SCALE = 1.2;
/** The large laptop stands below four lines. */
const OWNER = { top: 7, widthMin: 6, widthMax: 6.4, heightMin: 12.5 };
const CAPTION = { width: 9.5, heightMin: 14.3 };

export interface FittedClients {
  /** The first line. In a low card, it has all the phrases. */
  readonly title: readonly Phrase[];
  readonly isLarge: boolean;
  readonly laptops: number;
  readonly lines: readonly Phrase[];
  /** Whether a caption says what the map is. */
  readonly hasCaption: boolean;
}

export function phrasesOf({ end }: PlacedClient, model: CardsModel): readonly Phrase[] {
  return model.instances[instanceAt(end)]?.phrases ?? model.clients;
}

/** The room for the card's text, beside its map. */
export function contentOf({ map, stem, edge, ...card }: PlacedClient): Box {
  const padding = card.width > 12 ? 1.1 : 0.75;
  const inside = stem === null ? map : null;
  const x = inside && edge === 'right' ? rightOf(inside) + 0.6 : card.x + padding;
  const right = inside && edge === 'left' ? inside.x - 0.6 : rightOf(card) - padding;
  const top = clamp(
    (card.height - LINE_HEIGHT * Math.floor((card.height - 0.5) / LINE_HEIGHT)) / 2,
    0,
    0.9,
  );
  const inset = card.height > 8 ? 0.9 : top;
  return { x, y: card.y + inset, width: right - x, height: card.height - 2 * inset };
}

/** @param reserved the width that the buttons take from the first line */
export function fitClients(
  client: PlacedClient,
  model: CardsModel,
  reserved: number,
  { t, all, measure }: Fit,
): FittedClients {
  const { width, height } = contentOf(client);
  const phrases = phrasesOf(client, model);
  const [name, ...facts] = phrases;
  const room = Math.floor(height / LINE_HEIGHT + 0.01) - 1;
  if (room < 1 || name === undefined) {
    const ordered = [...phrases.slice(0, 1), ...byUrgency(facts)];
    const failures = ordered.filter(({ tone }) => tone === 'failed');
    const texts = all(ordered, width - reserved, SEPARATOR_WIDTH);
    // A narrow card has room for one phrase, and a failure matters more than the number of clients.
    const isCrowded =
      client.kind !== 'instance' && failures.some((one) => !texts[ordered.indexOf(one)]);
    return {
      title: isCrowded ? failures : ordered,
      isLarge: false,
      laptops: 0,
      lines: [],
      hasCaption: false,
    };
  }
  const kept = byUrgency(facts).slice(0, room);
  const instance = model.instances[Math.max(0, instanceAt(client.end))];
  // The laptops keep their line whether or not a rate is shown.
  const hasLaptops = !model.hasApplication && room > Math.max(1, facts.length);
  const laptops = hasLaptops
    ? Math.min(instance?.count ?? 0, LAPTOPS_MAX, Math.floor(width / LAPTOP_WIDTH_MIN))
    : 0;
  return {
    title: [name],
    isLarge: measure(longestOf(t, name), true) * TITLE_SCALE <= width - reserved,
    laptops,
    lines: facts.filter((phrase) => kept.includes(phrase)),
    hasCaption: client.map !== null && width >= CAPTION.width && height >= CAPTION.heightMin,
  };
}

/** The last phrases may have no room, so failures and violations come first. */
function byUrgency(phrases: readonly Phrase[]): readonly Phrase[] {
  const rank = ({ tone }: Phrase): number => Number(tone !== 'lost' && tone !== 'failed');
  return phrases.toSorted((a, b) => rank(a) - rank(b));
}

/** The room for a large laptop between the card's lines and its caption, or null if the card has none. */
export function laptopBoxOf(client: PlacedClient): Box | null {
  const { x, y, width, height } = contentOf(client);
  if (
    client.map === null ||
    client.stem !== null ||
    width < OWNER.widthMin ||
    height < OWNER.heightMin
  )
    return null;
  const size = Math.min(OWNER.widthMax, width * 0.75);
  const left = client.edge === 'left' ? x : x + width - size;
  return { x: left, y: y + OWNER.top, width: size, height: size * 0.66 };
}
