import type { CrowdView } from '../../../charts/crowd/camera.ts';
import { layoutLargePartitionLines } from '../../../charts/crowd/largePartitionLines.ts';
import type { LargeCluster } from '../../../charts/crowd/groupCrowd.ts';
import { selectionStore } from '../../../store/selection.ts';
import { memoizeLast, clusterStatusNow } from '../../crowd/crowdNow.ts';
import type { DrawnPartition, Scene } from '../Scene.ts';
import type { StagePainter } from '../useStageCanvas.ts';
import { DotLayer } from './DotLayer.ts';
import { drawCrowd } from './drawCrowd.ts';

/**
 * Maximum number of full node symbols that are redrawn on every frame. With more, they are redrawn
 * ten times a second.
 */
const SMOOTH_MAX = 60;
const PERIOD_MS = 100;

/** Returns a value that changes whenever the drawing must be updated because time has advanced. */
function momentOf(scene: Scene, { isNear, inView, hasClients }: CrowdView): unknown {
  if (!isNear) return scene.seenBy < 0 ? null : scene.frame;
  const isSmooth = inView.length <= SMOOTH_MAX || hasClients || scene.hasSinglePackets;
  return isSmooth ? scene : Math.floor(scene.timeMs / PERIOD_MS);
}

/**
 * Creates the painter that draws a large cluster for one camera position. Node dots are not
 * animated, so they are redrawn only when one of them changes.
 */
export function crowdPainter(crowd: LargeCluster, layout: CrowdView): StagePainter {
  const keepWalls = memoizeLast<readonly DrawnPartition[]>();
  const keepPicture = memoizeLast<void>();
  const dots = new DotLayer();
  return {
    wallsOf: (faults) =>
      keepWalls([faults], () =>
        faults.flatMap((fault) =>
          layoutLargePartitionLines(crowd, layout, fault).map((wall) => ({ fault, wall })),
        ),
      ),
    draw: (scene) => {
      const standing = clusterStatusNow();
      if (standing?.marks.length !== layout.places.length) return;
      const draw = (): void =>
        drawCrowd({ ...scene, layout, crowd, standing }, (all) => dots.draw(all, devicePixelRatio));
      const { context, palette, words, walls, stroke, hoveredFault, seenBy } = scene;
      const page = [context, devicePixelRatio, palette, words, selectionStore.getState()];
      const moment = momentOf(scene, layout);
      keepPicture([...page, standing, walls, stroke, hoveredFault, seenBy, moment], draw);
    },
  };
}
