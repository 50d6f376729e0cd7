/** The faults that no layout of the picture may have. */
import { bottomOf, overlaps, rightOf, touches, type Box } from '../../src/page/charts/cards/Box.ts';
import { obstaclesOf, type CardsLayout } from '../../src/page/charts/cards/CardsLayout.ts';
import type { Router } from '../../src/page/charts/cards/Router.ts';

const nameOf = (box: Box): string =>
  JSON.stringify(box, (_, value) =>
    typeof value === 'number' ? Math.round(value * 10) / 10 : value,
  ).slice(0, 110);

/** Lists the parts that overlap, leave the picture, or leave their lane. */
export function listOverlaps(layout: CardsLayout): readonly string[] {
  const { cards, lanes, gaps, clients, note } = layout;
  const boxes = [
    ...obstaclesOf(layout),
    ...gaps,
    ...clients.flatMap(({ stem }) => stem ?? []),
    ...(note ? [note] : []),
  ];
  const piles = cards.flatMap(({ piles: { left, right } }) => [left ?? [], right ?? []].flat());
  const isOutside = (box: Box): boolean =>
    box.x < 0 ||
    box.y < 0 ||
    rightOf(box) > layout.width + 1e-6 ||
    bottomOf(box) > layout.height + 1e-6;
  return [
    ...boxes.flatMap((box, at) =>
      [...boxes.slice(at + 1), ...piles]
        .filter((other) => other.width > 0 && overlaps(box, other, -1e-6))
        .map((other) => `${nameOf(box)} overlaps ${nameOf(other)}`),
    ),
    ...boxes.filter(isOutside).map((box) => `${nameOf(box)} is outside`),
    ...cards
      .filter(
        (card) =>
          card.lane >= 0 &&
          lanes.some((lane, at) => overlaps(card, lane, -1e-6) !== (at === card.lane)),
      )
      .map(({ node }) => `node ${node} leaves its lane`),
  ];
}

/** Lists the pairs whose line is missing, or passes through a card or a text. */
export function listCrossings(
  layout: CardsLayout,
  router: Router,
  pairs: readonly (readonly [number, number])[],
): readonly string[] {
  const boxes = obstaclesOf(layout);
  return pairs.flatMap(([from, to]) => {
    if (from === to || (Math.min(from, to) < 0 && layout.hasBlocks)) return [];
    const route = router.route(from, to);
    if (route === null) return `no line leads from ${from} to ${to}`;
    const crossed = boxes.find((box) =>
      route.some((point, at) => touches(route[at - 1] ?? point, point, box, -0.06)),
    );
    return crossed ? `the line from ${from} to ${to} crosses ${nameOf(crossed)}` : [];
  });
}
