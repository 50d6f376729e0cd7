/**
 * The code that draws faults, failovers and Sentinels in the topology diagram. It is a separate
 * module because the page's first render does not need it.
 */
import {
  distanceToPartitionLine,
  layoutPartitionLine,
} from '../../../charts/ring/partitionLines.ts';
import type { RingLayout } from '../../../charts/ring/ringLayout.ts';
import type { Point } from '../../../charts/ring/ringHitTest.ts';
import type { LinkFault } from '../../../protocol/WorldInput.ts';
import { drawCountdowns } from './countdowns.ts';
import { drawMessageLabels, drawMessages } from './drawSlowMotion.ts';
import { drawElection } from './drawElection.ts';
import { drawPartitionGaps } from './drawPartitionGaps.ts';
import { drawNextPacket } from './drawNextPacket.ts';
import { drawSentinels, drawUnansweredPings } from './drawSentinels.ts';
import { drawHandles, drawStroke, drawPartitions, HANDLE_RADIUS } from './drawPartitions.ts';
import { drawPartitionPreview } from './drawPartitionPreview.ts';
import type { DrawnPartition, Scene } from './Scene.ts';

export { nodesBeyondPartition } from './drawPartitionPreview.ts';

export { drawVersions } from './drawVersions.ts';
export { suspectLabels } from './suspectLabels.ts';
export { drawMessages, drawUnansweredPings };

export function drawBeneathAll(scene: Scene): void {
  drawPartitions(scene);
  drawPartitionGaps(scene);
}

export function drawOnNodes(scene: Scene): void {
  drawCountdowns(scene);
  drawElection(scene);
  drawSentinels(scene);
}

export function drawAboveAll(scene: Scene): void {
  if (!scene.isReadOnly) drawHandles(scene);
  if (scene.slowSegment === null && !scene.isReadOnly) drawNextPacket(scene);
  drawMessageLabels(scene);
  drawStroke(scene);
  drawPartitionPreview(scene);
}

const cachedLines = new WeakMap<
  RingLayout,
  { readonly faults: readonly LinkFault[]; readonly lines: readonly DrawnPartition[] }
>();

/**
 * Returns the partition lines. They are cached, because they change only with the faults and the
 * layout.
 */
export function partitionLinesOf(
  layout: RingLayout,
  faults: readonly LinkFault[],
): readonly DrawnPartition[] {
  const cached = cachedLines.get(layout);
  if (cached?.faults === faults) return cached.lines;
  const lines = faults.flatMap((fault) => {
    const line = layoutPartitionLine(layout, fault.from, fault.to);
    return line ? [{ fault, line }] : [];
  });
  cachedLines.set(layout, { faults, lines });
  return lines;
}

/** Returns the ID of the fault whose line or handle is under a point. */
export function faultAt(partitionLines: readonly DrawnPartition[], at: Point): number | null {
  const found = partitionLines.find(
    ({ line }) =>
      Math.hypot(line.handle.x - at.x, line.handle.y - at.y) <= HANDLE_RADIUS + 3 ||
      distanceToPartitionLine(line, at) < 7,
  );
  return found?.fault.id ?? null;
}
