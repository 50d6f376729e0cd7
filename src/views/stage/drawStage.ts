/** Draws the topology, from the bottom layer to the top. */
import { drawBeliefs } from './drawBeliefs.ts';
import { drawChosenLink } from './drawChosenLink.ts';
import { drawClients } from './drawClients.ts';
import { drawFlows } from './drawFlows.ts';
import { drawLabels } from './drawLabels.ts';
import { drawNodes } from './drawNodes.ts';
import { drawPackets } from './drawPackets.ts';
import { drawReplication } from './drawReplication.ts';
import { laterMarks } from './laterMarks.ts';
import type { Scene } from './Scene.ts';

export function drawStage(scene: Scene): void {
  const { context, layout } = scene;
  const later = laterMarks.now();
  context.clearRect(0, 0, layout.width, layout.height);
  context.lineCap = 'butt';
  context.lineJoin = 'round';
  later?.drawBeneathAll(scene);
  drawFlows(scene);
  drawReplication(scene);
  drawChosenLink(scene);
  later?.drawBeneathNodes(scene);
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
