/** Writes the nodes' names into large dots, with a master's crown and a stopped node's cross. */
import { nameAt } from '../../../../model/protocol/deployment.ts';
import { CROWN_OUTLINE, CROWN_SIZE } from '../../../charts/crownOutline.ts';
import type { Point } from '../../../charts/hitTest.ts';
import { cross } from '../packets/packetStyle.ts';
import { topStyleOf } from './drawDots.ts';
import type { LargeScene } from './LargeScene.ts';
import { traceOutline } from './traceOutline.ts';

export function drawNames(scene: LargeScene): void {
  const { context: c, palette, layout, cluster, lost } = scene;
  const fontPx = Math.max(layout.fontPx, Math.round(layout.radius * 0.55));
  c.font = `600 ${fontPx}px ${palette.sans}`;
  c.textAlign = 'center';
  c.textBaseline = 'middle';
  for (const place of layout.inView) {
    const { shape, isPale, colour = 'ink' } = topStyleOf(scene, place.index);
    const isSolid = shape === 'disc' && !isPale && !lost.has(place.index);
    c.fillStyle = palette.colour[isSolid ? 'on-shard' : 'ink'];
    const y = place.y + (shape === 'disc' ? fontPx * 0.3 : 0.5);
    c.fillText(nameAt(cluster.cards, place.index), place.x, y);
    if (shape === 'disc') drawCrown(c, place, fontPx * 0.85);
    if (shape === 'cross') drawStoppedMark(scene, place, palette.colour[colour]);
  }
}

function drawCrown(c: CanvasRenderingContext2D, { x, y }: Point, size: number): void {
  c.beginPath();
  traceOutline(c, CROWN_OUTLINE, { x: x - size / 2, y: y - size * 1.15 }, size / CROWN_SIZE);
  c.fill();
}

function drawStoppedMark({ context: c, layout, palette }: LargeScene, at: Point, fill: string) {
  const radius = layout.fontPx * 0.5;
  const x = at.x + layout.radius * 0.72;
  const y = at.y - layout.radius * 0.72;
  c.beginPath();
  c.arc(x, y, radius, 0, Math.PI * 2);
  c.fillStyle = fill;
  c.fill();
  c.beginPath();
  cross(c, x, y, radius * 0.38);
  c.strokeStyle = palette.colour.paper;
  c.lineWidth = 1.5;
  c.stroke();
}
