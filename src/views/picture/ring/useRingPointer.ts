import { useCallback, useMemo, useRef, useState, type PointerEvent, type MouseEvent } from 'react';
import type { RingLayout } from '../../../charts/ring/ringLayout.ts';
import { pickLink, type Link } from '../../../charts/ring/pickLink.ts';
import { DRAG_MIN_PX, sidesOfLine, type Point } from '../../../charts/ring/ringHitTest.ts';
import { pickNode } from '../../../charts/ring/pickNode.ts';
import { PacketField } from '../../../protocol/Frame.ts';
import { giveInput, giveTogether } from '../../../store/actions.ts';
import { layoutStore } from '../../../store/layout.ts';
import { hoverNode, selectionStore, selectLink, selectNode } from '../../../store/selection.ts';
import { pickPacket } from './drawPackets.ts';
import { endStroke, selectClicked } from '../gestures.ts';
import { laterMarks } from './laterMarks.ts';
import type { MenuTarget } from '../PictureMenu.tsx';
import type { RingInteraction } from './RingInteraction.ts';

export interface TooltipTarget {
  readonly x: number;
  readonly y: number;
  readonly node: number | null;
  /** The packet under the pointer. */
  readonly packet: {
    readonly kind: number;
    readonly bytes: number;
    readonly from: number;
    readonly to: number;
    /** The node whose failure the packet reports, or -1. */
    readonly about: number;
  } | null;
  readonly link: Link | null;
}

/**
 * Mouse and touch handling for the topology. A click selects a node, and Shift adds it to the
 * selection. A drag from empty space draws a lasso or, in partition mode, a partition line. The
 * line's close button heals the partition, and its handle moves the line.
 */
export function useRingPointer(interaction: RingInteraction, layout: RingLayout) {
  const drag = useRef<Drag | null>(null);
  const [tip, setTip] = useState<TooltipTarget | null>(null);
  const [isOverSomething, setOver] = useState(false);

  const hover = useCallback(
    (at: Point) => {
      const node = pickNode(layout.places, at);
      const fault = node === null ? pickFault(interaction, at) : null;
      const isFree = node === null && fault === null;
      const packet = isFree ? packetTip(interaction, at) : null;
      const link = isFree && packet === null ? pickLink(layout, at) : null;
      hoverNode(node);
      setOver(node !== null || fault !== null || link !== null);
      interaction.hover(fault, link);
      setTip((previous) => nextTip(previous, { ...at, node, packet, link }));
    },
    [interaction, layout],
  );

  return useMemo(
    () => ({
      tip,
      isOverSomething,
      onDown: (event: PointerEvent<HTMLElement>) => {
        if (event.button !== 0) return;
        setTip(null);
        const at = pointOf(event);
        const node = pickNode(layout.places, at, event.pointerType === 'touch' ? 12 : 4);
        drag.current = {
          start: at,
          node,
          fault: node === null ? pickFault(interaction, at) : null,
        };
        event.currentTarget.setPointerCapture(event.pointerId);
      },
      onMove: (event: PointerEvent<HTMLElement>) => {
        const at = pointOf(event);
        if (!drag.current) return hover(at);
        continueDrag(interaction, drag.current, at);
        return undefined;
      },
      onUp: (event: PointerEvent<HTMLElement>) => {
        const done = drag.current;
        drag.current = null;
        if (done) endDrag(interaction, layout, done, pointOf(event), event.shiftKey);
      },
      onLeave: () => {
        drag.current = null;
        interaction.draw(null);
        interaction.hover(null);
        hoverNode(null);
        setTip(null);
      },
      onMenu: (event: MouseEvent<HTMLElement>) => menuTarget(interaction, layout, event),
    }),
    [tip, isOverSomething, hover, interaction, layout],
  );
}

export interface Drag {
  readonly start: Point;
  readonly node: number | null;
  readonly fault: number | null;
}

export function pointOf(event: MouseEvent<HTMLElement>): Point {
  const box = event.currentTarget.getBoundingClientRect();
  return { x: event.clientX - box.left, y: event.clientY - box.top };
}

export function pickFault({ scene }: RingInteraction, at: Point): number | null {
  return laterMarks.now()?.faultAt(scene?.partitionLines ?? [], at) ?? null;
}

function packetTip(interaction: RingInteraction, at: Point): TooltipTarget['packet'] {
  const { scene } = interaction;
  if (!scene || scene.frame.packets.length === 0) return null;
  const offset = pickPacket(scene, at.x, at.y);
  if (offset < 0) return null;
  const read = (field: number) => scene.frame.packets[offset + field] ?? 0;
  return {
    from: read(PacketField.from),
    to: read(PacketField.to),
    kind: read(PacketField.kind),
    bytes: read(PacketField.bytes),
    about: read(PacketField.about),
  };
}

function nextTip(previous: TooltipTarget | null, next: TooltipTarget): TooltipTarget | null {
  const { node, packet, link } = next;
  if (node === null && packet === null && link === null) return null;
  // Keep the tooltip in place while the pointer stays on the same node or link, which avoids a
  // re-render.
  const isSameLink = link !== null && previous?.link?.join() === link.join();
  return previous && (isSameLink || (node !== null && previous.node === node)) ? previous : next;
}

export function continueDrag(interaction: RingInteraction, drag: Drag, at: Point): void {
  const isFar = Math.hypot(at.x - drag.start.x, at.y - drag.start.y) >= DRAG_MIN_PX;
  const isDrawing = layoutStore.getState().isDrawingPartition;
  if (!isFar || (drag.node !== null && !isDrawing)) return;
  if (drag.fault !== null) return movePartitionLine(interaction, drag.fault, at);
  const points = interaction.stroke?.points ?? [drag.start];
  interaction.draw({ kind: isDrawing ? 'wall' : 'lasso', points: [...points, at] });
}

/**
 * Previews a partition line that is being moved. The line keeps its direction and passes through
 * the pointer.
 */
function movePartitionLine(interaction: RingInteraction, fault: number, at: Point): void {
  const drawn = interaction.scene?.partitionLines.find((one) => one.fault.id === fault);
  if (!drawn || drawn.line.shape !== 'line') return;
  const run = { x: -drawn.line.across.y * 2_000, y: drawn.line.across.x * 2_000 };
  const points = [
    { x: at.x - run.x, y: at.y - run.y },
    { x: at.x + run.x, y: at.y + run.y },
  ];
  interaction.draw({ kind: 'wall', points });
}

export function endDrag(
  interaction: RingInteraction,
  layout: RingLayout,
  drag: Drag,
  at: Point,
  isAdding: boolean,
): void {
  const { stroke } = interaction;
  interaction.draw(null);
  if (drag.fault !== null) return endOnPartitionLine(interaction, layout, drag.fault, stroke);
  if (!stroke) return click(drag.node ?? pickLink(layout, at), isAdding);
  endStroke(layout.places, stroke);
}

function click(target: number | Link | null, isAdding: boolean): void {
  if (target === null) return selectNode(null);
  if (typeof target !== 'number') return selectLink(target);
  selectClicked(target, isAdding);
}

/**
 * A click on a partition line heals it. A drag moves it, by healing the old partition and creating
 * a new one.
 */
function endOnPartitionLine(
  interaction: RingInteraction,
  layout: RingLayout,
  fault: number,
  stroke: RingInteraction['stroke'],
): void {
  const drawn = interaction.scene?.partitionLines.find((one) => one.fault.id === fault);
  const [a, b] = stroke?.points ?? [];
  if (!stroke || !a || !b || drawn?.fault.kind !== 'cut') {
    void giveInput({ type: 'link.heal', fault });
    return;
  }
  const { left, right } = sidesOfLine(layout.places, a, b);
  const heal = { type: 'link.heal', fault } as const;
  if (left.length === 0 || right.length === 0) return void giveInput(heal);
  const { ways, clients, fromInstances, toInstances } = drawn.fault;
  const instances = {
    ...(fromInstances && { fromInstances }),
    ...(toInstances && { toInstances }),
  };
  const isSame = left.includes(drawn.fault.from[0] ?? -1);
  const [from, to] = isSame ? [left, right] : [right, left];
  void giveTogether([heal, { type: 'link.cut', from, to, ways, clients, ...instances }]);
}

/**
 * Determines what the context menu applies to, and selects the node under the pointer if there is
 * one.
 *
 * @returns the link or fault under the pointer
 */
function menuTarget(
  interaction: RingInteraction,
  layout: RingLayout,
  event: MouseEvent<HTMLElement>,
): MenuTarget {
  const button = event.target instanceof Element ? event.target.closest('[data-node]') : null;
  const at = pointOf(event);
  const node = button ? Number(button.getAttribute('data-node')) : pickNode(layout.places, at);
  const { group } = selectionStore.getState();
  if (node !== null && !group.includes(node)) selectNode(node);
  const fault = node === null ? pickFault(interaction, at) : null;
  return { fault, link: node === null && fault === null ? pickLink(layout, at) : null };
}
