/** Draws the ring of one compared run. */
import type { RingLayout } from '../../../charts/ring/ringLayout.ts';
import type { T } from '../../../i18n/useT.ts';
import { hasSlots } from '../../../protocol/deployment.ts';
import { FrameHeader, NodeField } from '../../../protocol/Frame.ts';
import { compareStore } from '../../../store/compare/compare.ts';
import { ACTUAL_STATE } from '../../../store/layout.ts';
import { onTick } from '../../../store/link/frameLoop.ts';
import { requestRedraw } from '../../../store/link/redraw.ts';
import { isMotionReduced } from '../../../store/settings.ts';
import { fitCanvas } from '../../../ui/fitCanvas.ts';
import { palette } from '../../../ui/palette.ts';
import { HeldLag } from '../../../charts/replication/HeldLag.ts';
import { drawRingScene } from '../../picture/ring/drawRingScene.ts';
import { laterMarks } from '../../picture/ring/laterMarks.ts';
import { packetsOf } from '../../picture/ring/packetsOf.ts';
import type { Scene } from '../../picture/ring/Scene.ts';
import { NodeAnimation } from '../../picture/ring/NodeAnimation.ts';
import { ringWords } from '../../picture/ring/ringWords.ts';
import { ease } from '../../picture/ring/useRingCanvas.ts';
import type { Side } from './readSide.ts';

const NO_INTERACTION = {
  isReadOnly: true,
  selected: new Set<number>(),
  lost: new Set<number>(),
  link: null,
  hovered: null,
  hoveredFault: null,
  hoveredLink: null,
  stroke: null,
  seenBy: ACTUAL_STATE,
  slotsSeen: null,
  slowSegment: null,
} satisfies Partial<Scene>;

/** Redraws the canvas whenever its content changes. Returns a function that stops doing so. */
export function paintSide(
  canvas: HTMLCanvasElement,
  layout: RingLayout,
  { host, setup }: Side,
  t: T,
): () => void {
  const lag = new HeldLag();
  const lagTimes = new HeldLag(NodeField.lagUs);
  const fixed = {
    ...NO_INTERACTION,
    layout,
    lagOf: (node: number) => lag.of(node),
    lagUsOf: (node: number) => lagTimes.of(node),
    words: ringWords(t),
    motion: new NodeAnimation(),
    isCluster: hasSlots(setup),
  };
  let drawn: readonly unknown[] = [];
  return onTick((timeMs) => {
    const frame = host.frames.latest;
    const summary = host.moment.getState()?.summary;
    const later = laterMarks.now();
    const { isPlaying, speed } = compareStore.getState();
    const content = [frame, summary, later, isPlaying, palette()];
    if (!frame || !summary || content.every((one, at) => one === drawn[at])) return;
    const context = fitCanvas(canvas, layout.width, layout.height);
    if (!context) return;
    for (const held of [lag, lagTimes]) held.update(frame, timeMs, isPlaying);
    const scene: Scene = {
      ...fixed,
      ...packetsOf({ setup, summary }, speed, isPlaying),
      context,
      frame,
      summary,
      events: () => host.trace.until(frame.header[FrameHeader.nowUs] ?? 0),
      nodeCount: Math.floor(frame.nodes.length / NodeField.size),
      palette: palette(),
      partitionLines: later?.partitionLinesOf(layout, summary.reachability.faults) ?? [],
      timeMs,
      isPlaying,
      isMotionReduced: isMotionReduced(),
      written: [],
    };
    const isMoving = ease(scene);
    drawRingScene(scene);
    drawn = isMoving ? [] : content;
    if (isMoving) requestRedraw();
  });
}
