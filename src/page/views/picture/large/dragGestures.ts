/** A drag in the large view draws a selection loop or a partition line, or moves such a line. */
import type { MouseEvent } from 'react';
import type { LargeView } from '../../../charts/large/camera.ts';
import { distanceToPartitionLine } from '../../../charts/large/partitionLines.ts';
import { DRAG_MIN_PX, sidesOfLine, type Point } from '../../../charts/hitTest.ts';
import { giveInput, giveTogether } from '../../../store/actions.ts';
import { layoutStore } from '../../../store/layout.ts';
import { endStroke } from '../gestures.ts';
import { HANDLE_RADIUS } from './drawPartitions.ts';
import type { CanvasInteraction } from './CanvasInteraction.ts';
import type { RunSession } from '../../../store/session/session.ts';

export interface TooltipTarget {
  readonly x: number;
  readonly y: number;
  readonly node: number;
}

export interface Drag {
  readonly start: Point;
  readonly fault: number | null;
}

export function pointOf(event: MouseEvent<HTMLElement>): Point {
  const box = event.currentTarget.getBoundingClientRect();
  return { x: event.clientX - box.left, y: event.clientY - box.top };
}

/** Returns the ID of the fault whose line or handle is under a point. */
export function pickFault({ partitionLines }: CanvasInteraction, at: Point): number | null {
  const found = partitionLines.find(
    ({ line }) =>
      Math.hypot(line.handle.x - at.x, line.handle.y - at.y) <= HANDLE_RADIUS + 3 ||
      distanceToPartitionLine(line, at) < Math.max(7, line.width / 2),
  );
  return found?.fault.id ?? null;
}

export function continueDrag(interaction: CanvasInteraction, drag: Drag, at: Point): void {
  const isFar = Math.hypot(at.x - drag.start.x, at.y - drag.start.y) >= DRAG_MIN_PX;
  const isDrawing = layoutStore.getState().isDrawingPartition;
  if (!isFar) return;
  if (drag.fault !== null) return movePartitionLine(interaction, drag.fault, at);
  const points = interaction.stroke?.points ?? [drag.start];
  interaction.draw({ kind: isDrawing ? 'wall' : 'lasso', points: [...points, at] });
}

/**
 * Previews a partition line that is being moved. The line keeps its direction and passes through
 * the pointer.
 */
function movePartitionLine(interaction: CanvasInteraction, fault: number, at: Point): void {
  const drawn = interaction.partitionLines.find((one) => one.fault.id === fault);
  if (!drawn || drawn.line.shape !== 'line') return;
  const run = { x: -drawn.line.across.y * 2_000, y: drawn.line.across.x * 2_000 };
  const points = [
    { x: at.x - run.x, y: at.y - run.y },
    { x: at.x + run.x, y: at.y + run.y },
  ];
  interaction.draw({ kind: 'wall', points });
}

export function endDrag(
  session: RunSession,
  interaction: CanvasInteraction,
  layout: LargeView,
  drag: Drag,
): void {
  const { stroke } = interaction;
  interaction.draw(null);
  if (drag.fault !== null)
    return endOnPartitionLine(session, interaction, layout, drag.fault, stroke);
  if (stroke) endStroke(session, layout.places, stroke);
}

/**
 * A click on a partition line heals it. A drag moves it, by healing the old partition and creating
 * a new one.
 */
function endOnPartitionLine(
  session: RunSession,
  interaction: CanvasInteraction,
  layout: LargeView,
  fault: number,
  stroke: CanvasInteraction['stroke'],
): void {
  const drawn = interaction.partitionLines.find((one) => one.fault.id === fault);
  const [a, b] = stroke?.points ?? [];
  if (!stroke || !a || !b || drawn?.fault.kind !== 'cut') {
    void giveInput(session, { type: 'link.heal', fault });
    return;
  }
  const { left, right } = sidesOfLine(layout.places, a, b);
  const heal = { type: 'link.heal', fault } as const;
  if (left.length === 0 || right.length === 0) return void giveInput(session, heal);
  const { ways, clients, fromInstances, toInstances } = drawn.fault;
  const instances = {
    ...(fromInstances && { fromInstances }),
    ...(toInstances && { toInstances }),
  };
  const isSame = left.includes(drawn.fault.from[0] ?? -1);
  const [from, to] = isSame ? [left, right] : [right, left];
  void giveTogether(session, [heal, { type: 'link.cut', from, to, ways, clients, ...instances }]);
}
