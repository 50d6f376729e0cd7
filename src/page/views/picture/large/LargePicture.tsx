import { useEffect, useMemo, useRef, useState } from 'react';
import { viewOf } from '../../../charts/large/camera.ts';
import { layoutLargeCluster } from '../../../charts/large/largeLayout.ts';
import type { LargeCluster } from '../../../charts/large/groupLargeCluster.ts';
import { useT, type T } from '../../shared/language/useT.ts';
import { isRemoved, nameAt } from '../../../../model/protocol/deployment.ts';
import { useLayout } from '../../../store/layout.ts';
import { subscribeToSections } from '../../../store/link/subscriptions.ts';
import { useSize } from '../../../ui/useSize.ts';
import { useLargeCluster } from '../../shared/largeCluster/largeClusterNow.ts';
import { siteName } from '../../shared/largeCluster/siteName.ts';
import { NextPacket } from '../packets/NextPacket.tsx';
import { PictureMenu, type LinkEnd, type MenuTarget } from '../PictureMenu.tsx';
import { NodeTooltip } from './NodeTooltip.tsx';
import stage from './Field.module.css';
import { useDotCanvas } from './useDotCanvas.ts';
import type { TooltipTarget } from './dragGestures.ts';
import { LargeGestures, menuTargetAt } from './LargeGestures.ts';
import styles from './LargePicture.module.css';
import { ExceptionButtons } from './ExceptionButtons.tsx';
import { Legend } from './Legend.tsx';
import { ShardDetail } from './ShardDetail.tsx';
import { SiteHeads } from './SiteHeads.tsx';
import { useCamera } from './useCamera.ts';
import { ZoomButtons } from './ZoomButtons.tsx';
import { useSelection } from '../../../store/selection.ts';
import { useRun, useSession, useWorkspace } from '../../../store/session/context.ts';

/** The scale factor for text in presentation mode. */
const PRESENTING_SCALE = 1.75;

/** Above this number of nodes, listing every packet in flight would slow each frame. */
const PACKETS_NODES_MAX = 240;

const MATES_MAX = 12;

/**
 * The topology of a large cluster. The nodes are drawn as dots grouped by site, with the legend and
 * the status of one shard below. Each run starts zoomed out.
 */
export function LargePicture() {
  const cluster = useLargeCluster();
  const visitId = useRun((run) => run.visitId);
  return cluster && <LargeField key={visitId} cluster={cluster} />;
}

function LargeField({ cluster }: { readonly cluster: LargeCluster }) {
  const session = useSession();
  const workspace = useWorkspace();
  const t = useT();
  const field = useRef<HTMLDivElement>(null);
  const canvas = useRef<HTMLCanvasElement>(null);
  const { width, height } = useSize(field);
  const layout = useMemo(
    () => layoutLargeCluster(cluster, width, height),
    [cluster, width, height],
  );
  const [camera, move] = useCamera(layout, field);
  const textScale = useLayout(({ isPresenting }) => (isPresenting ? PRESENTING_SCALE : 1));
  const view = useMemo(() => viewOf(layout, camera, textScale), [layout, camera, textScale]);
  const interaction = useDotCanvas(canvas, cluster, view);
  // The dots need only each node's basic state. The packets are for the shards beside them.
  const isNodeView = useSelection(({ seenBy }) => seenBy >= 0);
  const hasPackets = cluster.cards.length <= PACKETS_NODES_MAX;
  const packets = hasPackets || view.hasNames;
  useEffect(
    () => subscribeToSections(workspace, { slots: isNodeView, beliefs: isNodeView, packets }),
    [workspace, isNodeView, packets],
  );
  const isDrawingPartition = useLayout((state) => state.isDrawingPartition);
  const [target, setTarget] = useState<MenuTarget>({ fault: null, link: null });
  const [tip, showTip] = useState<TooltipTarget | null>(null);
  const [hands] = useState(() => new LargeGestures(session));
  const ground = { layout, view, interaction, move, showTip };

  return (
    <div className={styles.large}>
      {cluster.by !== 'none' && <SiteHeads cluster={cluster} view={view} />}
      <PictureMenu target={target} endsOf={(group) => linkEnds(t, cluster, group)}>
        <div
          ref={field}
          className={`${stage.stage} ${styles.field}`}
          data-drawing={isDrawingPartition || undefined}
          data-over={tip !== null || undefined}
          onPointerDown={(event) => hands.onDown(ground, event)}
          onPointerMove={(event) => hands.onMove(ground, event)}
          onPointerUp={(event) => hands.onUp(ground, event)}
          onPointerCancel={(event) => hands.onLeave(ground, event)}
          onPointerLeave={(event) => hands.onLeave(ground, event)}
          onContextMenu={(event) => setTarget(menuTargetAt(session, ground, event))}
        >
          <canvas
            ref={canvas}
            id="stage"
            className={stage.canvas}
            aria-hidden
            style={{ width, height }}
          />
          <ExceptionButtons view={view} />
          <NodeTooltip tip={tip && { ...tip, y: Math.min(tip.y, height - TIP_PX) }} width={width} />
        </div>
      </PictureMenu>
      <div className={styles.foot}>
        <Legend cluster={cluster} />
        <ShardDetail cluster={cluster} />
        <ZoomButtons ground={ground} camera={camera} />
        {hasPackets && <NextPacket className={styles.packet} />}
      </div>
    </div>
  );
}

/** Space that a tooltip needs below the pointer. */
const TIP_PX = 76;

/**
 * Returns the targets that the context menu offers for a link fault in a large cluster: the rest of
 * the selected nodes' shard, and each site.
 */
function linkEnds(t: T, cluster: LargeCluster, group: readonly number[]): readonly LinkEnd[] {
  const own = new Set(group);
  const others = (nodes: readonly number[]) => nodes.filter((node) => !own.has(node));
  const shard = cluster.shards[cluster.cards[group[0] ?? -1]?.originalShard ?? -1]?.nodes ?? [];
  const mates = group.every((node) => shard.includes(node)) ? others(shard) : [];
  return [
    ...mates
      .slice(0, MATES_MAX)
      .filter((node) => !isRemoved(cluster.cards[node]))
      .map((node) => ({ name: nameAt(cluster.cards, node), nodes: [node] })),
    ...cluster.sites.map((site) => ({
      name: siteName(t, cluster, site),
      nodes: others(site.nodes),
    })),
  ].filter(({ nodes }) => nodes.length > 0);
}
