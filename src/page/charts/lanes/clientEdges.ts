/** Decides at which edge of the lanes each client stands. */
import type { ClientShape, PlacedClient } from '../cards/CardsLayout.ts';
import type { LayoutPlan } from './LayoutPlan.ts';

type Edge = PlacedClient['edge'];

/** A client stands at the outer edge of its side, above a middle side, and at the left if it reaches several. */
export function edgeOf(
  { shape: { bands } }: Pick<LayoutPlan, 'shape'>,
  { side }: ClientShape,
): Edge {
  if (side <= 0) return 'left';
  return side === bands.at(-1)?.side ? 'right' : 'top';
}

/** In a narrow picture, a card wraps around the lanes with its map if it is alone at its edge. */
export function stemOwnerAt(plan: LayoutPlan, edge: Edge): ClientShape | undefined {
  const own = plan.shape.clients.filter((one) => one.hasMap && edgeOf(plan, one) === edge);
  return own.length === 1 && plan.hasStems ? own[0] : undefined;
}

export function drawsMap(plan: LayoutPlan, client: ClientShape): boolean {
  const edge = edgeOf(plan, client);
  if (edge === 'top') return false;
  return plan.isNarrow ? stemOwnerAt(plan, edge) === client : client.hasMap;
}
