/** The rules that the page's layout must meet on each screen. */
import { smallTextIn, textFaultsIn } from '../textFaults.ts';
import { contains, overlap } from './boxes.ts';
import { buttonFaultsIn } from './buttonFaults.ts';
import type { MeasuredPage, Part } from './MeasuredPage.ts';
import { FEW_NODES_MAX } from '../../../src/model/protocol/Frame.ts';

export interface Screen {
  readonly name: string;
  readonly size: { readonly width: number; readonly height: number };
  readonly kind: 'desktop' | 'presenting' | 'phone';
}

export interface Deployment {
  /** The names of the nodes, by their index. */
  readonly nodes: readonly string[];
  /** The indices of the removed nodes, which must have no card. */
  readonly removed?: readonly number[];
}

export const DESKTOP: Screen = {
  name: '1440x900',
  size: { width: 1440, height: 900 },
  kind: 'desktop',
};
export const LAPTOP: Screen = {
  name: '1366x650',
  size: { width: 1366, height: 650 },
  kind: 'desktop',
};
export const SMALL_LAPTOP: Screen = {
  name: '1280x720',
  size: { width: 1280, height: 720 },
  kind: 'desktop',
};
export const PHONE: Screen = { name: '390x844', size: { width: 390, height: 844 }, kind: 'phone' };
export const PRESENTING: Screen = {
  name: '1280x720-presenting',
  size: { width: 1280, height: 720 },
  kind: 'presenting',
};
/** In this order, one resize or one key leads from each screen to the next. */
export const SCREENS: readonly Screen[] = [PHONE, DESKTOP, LAPTOP, SMALL_LAPTOP, PRESENTING];

export const TYPE_MIN_PX: Readonly<Record<Screen['kind'], number>> = {
  desktop: 13,
  presenting: 18,
  phone: 13,
};
const HEADLINE_PX: Readonly<Record<Screen['kind'], number>> = {
  desktop: 24,
  presenting: 27,
  phone: 18,
};

export function layoutFaultsIn(
  page: MeasuredPage,
  screen: Screen,
  deployment: Deployment,
): readonly string[] {
  const { kind } = screen;
  return [
    ...formFaultsIn(page, deployment),
    ...cardFaultsIn(page.cards, deployment.nodes, kind === 'phone' ? 'reachable' : 'visible'),
    ...(kind === 'phone' || isInside(page.timeline, 'visible')
      ? []
      : ['the timeline is out of view']),
    ...legibilityFaultsIn(page, screen),
    ...buttonFaultsIn(page),
    ...headlineFaultsIn(page, screen),
  ];
}

function headlineFaultsIn({ headline }: MeasuredPage, { kind }: Screen): readonly string[] {
  if (headline === null) return ['the page has no headline'];
  const { sizePx, buttons } = headline;
  return [
    ...(sizePx === HEADLINE_PX[kind] ? [] : [`the headline's type is ${sizePx} px`]),
    ...(buttons <= 2 ? [] : [`the headline has ${buttons} buttons`]),
  ];
}

export function legibilityFaultsIn(page: MeasuredPage, { kind }: Screen): readonly string[] {
  return [...textFaultsIn(page), ...smallTextIn(page, TYPE_MIN_PX[kind])];
}

function formFaultsIn(
  { form, cards }: MeasuredPage,
  { nodes, removed = [] }: Deployment,
): string[] {
  if (form === 'large')
    return nodes.length > FEW_NODES_MAX ? [] : [`${nodes.length} nodes have no cards`];
  if (form !== 'cards') return ['the page has no picture'];
  return nodes.flatMap((name, index) => {
    const count = cards.filter((card) => card.name === String(index)).length;
    return count === (removed.includes(index) ? 0 : 1) ? [] : [`${name} has ${count} cards`];
  });
}

export function cardFaultsIn(
  cards: readonly Part[],
  nodes: Deployment['nodes'],
  area: 'visible' | 'reachable',
): readonly string[] {
  const nameOf = ({ name }: Part): string => `the card of ${nodes[Number(name)] ?? name}`;
  return cards.flatMap((card, at) => [
    ...(isInside(card, area) ? [] : [`${nameOf(card)} is out of view`]),
    ...cards
      .slice(at + 1)
      .filter((other) => overlap(card.box, other.box))
      .map((other) => `${nameOf(card)} overlaps ${nameOf(other)}`),
  ]);
}

function isInside(part: Part | null, area: 'visible' | 'reachable'): boolean {
  return part !== null && contains(part[area], part.box);
}
