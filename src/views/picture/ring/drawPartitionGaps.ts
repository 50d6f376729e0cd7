/**
 * Draws gaps where client traffic crosses a partition line. Link faults separate nodes from each
 * other and not from their clients, so an unbroken line across a client's route would be
 * misleading.
 */
import { layoutRoute } from '../../../charts/ring/ringRoutes.ts';
import { CLIENT_END, FlowField } from '../../../protocol/Frame.ts';
import type { Scene } from './Scene.ts';

const GAP_PX = 12;

export type GapScene = Pick<Scene, 'layout' | 'frame' | 'partitionLines'> & {
  readonly context: Pick<
    Scene['context'],
    'strokeStyle' | 'lineWidth' | 'beginPath' | 'moveTo' | 'quadraticCurveTo' | 'stroke'
  >;
  readonly palette: { readonly colour: Readonly<Record<'backdrop', string>> };
};

/**
 * Erases the partition lines where they cross routes on which clients currently get replies. This
 * must run right after the partition lines are drawn, or it would erase other layers too.
 */
export function drawPartitionGaps({
  context: c,
  layout,
  frame,
  partitionLines,
  palette,
}: GapScene): void {
  if (partitionLines.length === 0) return;
  c.strokeStyle = palette.colour.backdrop;
  c.lineWidth = GAP_PX;
  for (let at = 0; at + FlowField.size <= frame.flows.length; at += FlowField.size) {
    const from = frame.flows[at + FlowField.from] ?? 0;
    const to = frame.flows[at + FlowField.to] ?? 0;
    const isOpen = from === CLIENT_END || to === CLIENT_END;
    const route = isOpen ? layoutRoute(layout, from, to) : null;
    if (!route || (frame.flows[at + FlowField.perSecond] ?? 0) <= 0) continue;
    c.beginPath();
    c.moveTo(route.x0, route.y0);
    c.quadraticCurveTo(route.cx, route.cy, route.x1, route.y1);
    c.stroke();
  }
}
