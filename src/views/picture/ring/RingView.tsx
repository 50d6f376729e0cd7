import { useEffect, useMemo, useRef, useState } from 'react';
import { presentNodes, presentShards } from '../../../charts/presentNodes.ts';
import { forPresentation } from '../../../charts/ring/forPresentation.ts';
import { layoutWithSentinels } from '../../../charts/ring/sentinelLayout.ts';
import type { RingShard } from '../../../charts/ring/ringLayout.ts';
import { useT } from '../../../i18n/useT.ts';
import { isSentinel } from '../../../protocol/deployment.ts';
import { useLayout } from '../../../store/layout.ts';
import { useRun, type RunState } from '../../../store/run.ts';
import { subscribeToSections } from '../../../store/link/subscriptions.ts';
import { useSize } from '../../../ui/useSize.ts';
import { NextPacket } from './NextPacket.tsx';
import { NodeButtons } from './NodeButtons.tsx';
import { PictureMenu, type MenuTarget } from '../PictureMenu.tsx';
import { RingTooltip } from './RingTooltip.tsx';
import { useRingCanvas } from './useRingCanvas.ts';
import { useRingPointer } from './useRingPointer.ts';
import styles from './RingView.module.css';

/** The topology: a canvas, overlaid with a list of buttons for keyboard and screen reader users. */
export function RingView() {
  const t = useT();
  const frameElement = useRef<HTMLDivElement>(null);
  const canvas = useRef<HTMLCanvasElement>(null);
  const { width, height } = useSize(frameElement);
  const shape = useRun(shapeOf);
  const isDrawingPartition = useLayout((layout) => layout.isDrawingPartition);
  const [target, setTarget] = useState<MenuTarget>({ fault: null, link: null });
  const isPresenting = useLayout((state) => state.isPresenting);
  const layout = useMemo(() => {
    const typical = layoutWithSentinels(...parseShape(shape), width, height);
    return isPresenting ? forPresentation(typical) : typical;
  }, [shape, width, height, isPresenting]);
  // When the cluster is shown from one node's point of view, also request that node's table of slot
  // owners, because the arcs that show each master's slots are then drawn from it.
  const isNodeView = useLayout((state) => state.seenBy >= 0);
  useEffect(
    () => subscribeToSections({ beliefs: true, packets: true, slots: isNodeView }),
    [isNodeView],
  );
  const interaction = useRingCanvas(canvas, layout);
  const pointer = useRingPointer(interaction, layout);

  return (
    <PictureMenu target={target}>
      <div
        ref={frameElement}
        className={styles.stage}
        data-drawing={isDrawingPartition || undefined}
        data-over={pointer.isOverSomething || undefined}
        onPointerDown={pointer.onDown}
        onPointerMove={pointer.onMove}
        onPointerUp={pointer.onUp}
        onPointerCancel={pointer.onLeave}
        onPointerLeave={pointer.onLeave}
        onContextMenu={(event) => setTarget(pointer.onMenu(event))}
      >
        <canvas
          ref={canvas}
          id="stage"
          className={styles.canvas}
          aria-hidden
          style={{ width, height }}
        />
        <NodeButtons layout={layout} />
        <NextPacket />
        <RingTooltip tip={pointer.tip} width={width} />
        {shape === '' && <p className={styles.empty}>{t('stage.empty')}</p>}
      </div>
    </PictureMenu>
  );
}

export function shapeOf({ summary }: Pick<RunState, 'summary'>): string {
  if (summary === null) return '';
  const sentinels = presentNodes(summary.nodes).filter(isSentinel);
  return [
    sentinels.map(({ index }) => index).join(),
    ...presentShards(summary.shards, summary.nodes).map(
      (one) => `${one.index}:${one.nodes.join()}`,
    ),
  ].join(';');
}

/**
 * Parses the lists of Sentinels and shards from a string. They are passed as a string so that the
 * layout is recomputed only when they change, not on every status update.
 */
export function parseShape(shape: string): readonly [readonly RingShard[], readonly number[]] {
  const [sentinels = '', ...groups] = shape.split(';');
  const shards = groups.map((one) => {
    const [shard = '0', nodes = ''] = one.split(':');
    return { shard: Number(shard), nodes: numbersIn(nodes) };
  });
  return [shards, numbersIn(sentinels)];
}

function numbersIn(text: string): readonly number[] {
  return text === '' ? [] : text.split(',').map(Number);
}
