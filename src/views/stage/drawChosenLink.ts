/** Draws the selected link, beneath the traffic on it. */
import { layoutRoute } from '../../charts/stage/stageRoutes.ts';
import type { Scene } from './Scene.ts';

export function drawChosenLink({ context: c, layout, link, palette }: Scene): void {
  const route = link && layoutRoute(layout, link[0], link[1], 0);
  if (!route) return;
  c.strokeStyle = palette.colour.selected;
  c.globalAlpha = 0.45;
  c.lineWidth = 8;
  c.beginPath();
  c.moveTo(route.x0, route.y0);
  c.lineTo(route.x1, route.y1);
  c.stroke();
  c.globalAlpha = 1;
}
