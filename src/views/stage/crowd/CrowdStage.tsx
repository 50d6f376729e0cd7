import { useEffect, useMemo, useRef, useState } from 'react';
import { viewOf } from '../../../charts/crowd/camera.ts';
import { layoutCrowd } from '../../../charts/crowd/crowdLayout.ts';
import type { LargeCluster } from '../../../charts/crowd/groupCrowd.ts';
import { TEXT_SCALES } from '../../../charts/stage/forPresentation.ts';
import { useT } from '../../../i18n/useT.ts';
import { useLayout } from '../../../store/layout.ts';
import { subscribeToSections } from '../../../store/link/subscriptions.ts';
import { useRun } from '../../../store/run.ts';
import { useSize } from '../../../ui/useSize.ts';
import { useCrowd } from '../../crowd/crowdNow.ts';
import { NextPacket } from '../NextPacket.tsx';
import { StageMenu, type MenuTarget } from '../StageMenu.tsx';
import { StageTip } from '../StageTip.tsx';
import stage from '../StageView.module.css';
import { useStageCanvas } from '../useStageCanvas.ts';
import type { StageTipAt } from '../useStagePointer.ts';
import { CrowdGestures, menuTargetAt } from './CrowdGestures.ts';
import { crowdPainter } from './crowdPainter.ts';
import styles from './CrowdStage.module.css';
import { ExceptionButtons } from './ExceptionButtons.tsx';
import { Legend } from './Legend.tsx';
import { Lens } from './Lens.tsx';
import { linkEnds } from './linkEnds.ts';
import { SiteHeads } from './SiteHeads.tsx';
import { useCamera } from './useCamera.ts';
import { ZoomButtons } from './ZoomButtons.tsx';

/**
 * The topology of a large cluster. The nodes are drawn as dots grouped by site, with the legend and
 * a detail view of one shard below. Each run starts zoomed out.
 */
export function CrowdStage() {
  const crowd = useCrowd();
  const generation = useRun((run) => run.generation);
  return crowd && <CrowdField key={generation} crowd={crowd} />;
}

function CrowdField({ crowd }: { readonly crowd: LargeCluster }) {
  const t = useT();
  const field = useRef<HTMLDivElement>(null);
  const canvas = useRef<HTMLCanvasElement>(null);
  const { width, height } = useSize(field);
  const layout = useMemo(() => layoutCrowd(crowd, width, height), [crowd, width, height]);
  const [camera, move] = useCamera(layout, field);
  const wordScale = useLayout(({ isPresenting }) => (isPresenting ? TEXT_SCALES.room : 1));
  const view = useMemo(
    () => ({ ...viewOf(layout, camera), wordScale }),
    [layout, camera, wordScale],
  );
  const painter = useMemo(() => crowdPainter(crowd, view), [crowd, view]);
  const pen = useStageCanvas(canvas, view, painter);
  // When nodes are drawn as dots, only the per-node fields of a frame are needed.
  const isEye = useLayout(({ seenBy }) => seenBy >= 0);
  useEffect(
    () => subscribeToSections({ slots: isEye, beliefs: isEye, packets: view.isNear }),
    [isEye, view.isNear],
  );
  const isDrawingWall = useLayout((state) => state.isDrawingWall);
  const [target, setTarget] = useState<MenuTarget>({ fault: null, link: null });
  const [tip, showTip] = useState<StageTipAt | null>(null);
  const [hands] = useState(() => new CrowdGestures());
  const ground = { layout, view, pen, move, showTip };

  return (
    <div className={styles.crowd}>
      {crowd.by !== 'none' && <SiteHeads crowd={crowd} view={view} />}
      <StageMenu target={target} endsOf={(group) => linkEnds(t, crowd, group)}>
        <div
          ref={field}
          className={`${stage.stage} ${styles.field}`}
          data-drawing={isDrawingWall || undefined}
          data-over={tip !== null || undefined}
          onPointerDown={(event) => hands.onDown(ground, event)}
          onPointerMove={(event) => hands.onMove(ground, event)}
          onPointerUp={(event) => hands.onUp(ground, event)}
          onPointerCancel={(event) => hands.onLeave(ground, event)}
          onPointerLeave={(event) => hands.onLeave(ground, event)}
          onContextMenu={(event) => setTarget(menuTargetAt(ground, event))}
        >
          <canvas
            ref={canvas}
            id="stage"
            className={stage.canvas}
            aria-hidden
            style={{ width, height }}
          />
          <ExceptionButtons view={view} />
          {view.hasClients && <NextPacket />}
          <StageTip tip={tip && { ...tip, y: Math.min(tip.y, height - TIP_PX) }} width={width} />
        </div>
      </StageMenu>
      <div className={styles.foot}>
        <Legend crowd={crowd} isNear={view.isNear} />
        <Lens crowd={crowd} />
        <ZoomButtons ground={ground} camera={camera} />
      </div>
    </div>
  );
}

/** Space that a tooltip needs below the pointer. */
const TIP_PX = 76;
