import { useEffect, useState, type RefObject } from 'react';
import { memoizeLast } from '../../../../model/base/memoizeLast.ts';
import { FrameHeader, type FrameView } from '../../../../model/protocol/Frame.ts';
import type { LargeView } from '../../../charts/large/camera.ts';
import type { LargeCluster } from '../../../charts/large/groupLargeCluster.ts';
import { layoutLargePartitionLines } from '../../../charts/large/largePartitionLines.ts';
import { onFrame } from '../../../store/link/frameLoop.ts';
import { selectionStore } from '../../../store/selection.ts';
import { fitCanvas } from '../../../ui/fitCanvas.ts';
import { painters } from '../../../ui/painters.ts';
import { palette } from '../../../ui/palette.ts';
import { useT } from '../../shared/language/useT.ts';
import { clusterStatusNow } from '../../shared/largeCluster/largeClusterNow.ts';
import { CanvasInteraction } from './CanvasInteraction.ts';
import { DotLayer } from './DotLayer.ts';
import { drawLargeCluster } from './drawLargeCluster.ts';
import { nodesBeyondPartition } from './drawPartitionPreview.ts';
import type { DrawnPartition, LargeScene } from './LargeScene.ts';
import { useSession, useWorkspace } from '../../../store/session/context.ts';

/** Draws a large cluster on a canvas. The dots are not animated, so it draws only after a change. */
export function useDotCanvas(
  canvas: RefObject<HTMLCanvasElement | null>,
  cluster: LargeCluster,
  layout: LargeView,
): CanvasInteraction {
  const session = useSession();
  const workspace = useWorkspace();
  const t = useT();
  const [interaction] = useState(() => new CanvasInteraction());
  useEffect(() => {
    const keepLines = memoizeLast<readonly DrawnPartition[]>();
    const keepDrawing = memoizeLast<void>();
    const dots = new DotLayer();
    return onFrame(workspace, (frame, _timeMs, serial) => {
      const element = canvas.current;
      const faults = session.state.summary?.reachability.faults;
      const status = clusterStatusNow(session);
      if (!element || !frame || !faults || layout.width === 0) return;
      if (status?.marks.length !== cluster.cards.length) return;
      const partitionLines = keepLines([faults], () =>
        faults.flatMap((fault) =>
          layoutLargePartitionLines(cluster, layout, fault).map((line) => ({ fault, line })),
        ),
      );
      interaction.showLines(partitionLines);
      const { stroke, hoveredFault } = interaction;
      const { seenBy } = selectionStore.get(session);
      const { group, hoverNode: hovered } = selectionStore.get(session);
      const shown = { status, partitionLines, stroke, hoveredFault, hovered, seenBy };
      // The status does not cover one node's view, which may change with every frame.
      const others = [group, palette(), devicePixelRatio, seenBy >= 0 && serial];
      keepDrawing([...Object.values(shown), ...others], () => {
        const selected = new Set(group);
        const lost = nodesBeyondPartition(layout, stroke, selected);
        const slotsSeen = countSlotsSeen(frame, seenBy, cluster.cards.length);
        paint(element, dots, { ...shown, t, cluster, layout, frame, selected, lost, slotsSeen });
      });
    });
  }, [workspace, session, canvas, cluster, layout, interaction, t]);
  return interaction;
}

/** Draws the scene, and registers a function with which an export can draw it again. */
function paint(
  canvas: HTMLCanvasElement,
  dots: DotLayer,
  scene: Omit<LargeScene, 'context' | 'palette'>,
): void {
  const draw = (context: CanvasRenderingContext2D): void =>
    drawLargeCluster({ ...scene, context, palette: palette() }, (all) =>
      dots.draw(all, devicePixelRatio),
    );
  const context = fitCanvas(canvas, scene.layout.width, scene.layout.height);
  if (context !== null) draw(context);
  painters.set(canvas, draw);
}

function countSlotsSeen(frame: FrameView, seenBy: number, nodeCount: number): Float64Array | null {
  const hasView = seenBy >= 0 && frame.header[FrameHeader.slotsSeenBy] === seenBy;
  if (!hasView || frame.slots.length === 0) return null;
  const counts = new Float64Array(nodeCount);
  for (const owner of frame.slots) if (owner >= 0) counts[owner] = (counts[owner] ?? 0) + 1;
  return counts;
}
