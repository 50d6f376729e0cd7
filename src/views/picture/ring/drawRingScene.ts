/** Draws the topology, from the bottom layer to the top. */
import { drawBeliefs } from './drawBeliefs.ts';
import { drawClients } from './drawClients.ts';
import { drawFlows } from './drawFlows.ts';
import { drawLabels } from './drawLabels.ts';
import { drawNodes } from './drawNodes.ts';
import { drawPackets } from './drawPackets.ts';
import { drawReplication } from './drawReplication.ts';
import { laterMarks } from './laterMarks.ts';
import type { Scene } from './Scene.ts';
import { layoutRoute } from '../../../charts/ring/ringRoutes.ts';

export function drawRingScene(scene: Scene): void {
  const { context, layout } = scene;
  const later = laterMarks.now();
  context.clearRect(0, 0, layout.width, layout.height);
  context.lineCap = 'butt';
  context.lineJoin = 'round';
  later?.drawBeneathAll(scene);
  drawFlows(scene);
  drawReplication(scene);
  drawChosenLink(scene, scene.hoveredLink, 0.2);
  drawChosenLink(scene, scene.link, 0.45);
  later?.drawUnansweredPings(scene);
  drawClients(scene);
  drawNodes(scene);
  drawBeliefs(scene);
  later?.drawOnNodes(scene);
  drawPackets(scene);
  later?.drawMessages(scene);
  drawLabels(scene);
  later?.drawAboveAll(scene);
  context.globalAlpha = 1;
}

/** Highlights a link, which may have no visible traffic. */
function drawChosenLink(
  { context: c, layout, palette }: Scene,
  link: Scene['link'],
  alpha: number,
): void {
  const route = link && layoutRoute(layout, link[0], link[1], 0);
  if (!route) return;
  c.strokeStyle = palette.colour.selected;
  c.globalAlpha = alpha;
  c.lineWidth = 8;
  c.beginPath();
  c.moveTo(route.x0, route.y0);
  c.lineTo(route.x1, route.y1);
  c.stroke();
  c.globalAlpha = 1;
}
